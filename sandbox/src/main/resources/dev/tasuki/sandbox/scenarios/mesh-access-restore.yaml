runbook: mesh-access-restore
story:
  en: An edit has given the shop's Gateway a selector that no proxy has.
  ja: 編集により、ショップの Gateway のセレクターがどのプロキシにも一致しなくなりました。
kinds:
  - { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy }
  - { apiVersion: networking.istio.io/v1beta1, kind: Gateway }
  - { apiVersion: networking.istio.io/v1beta1, kind: VirtualService }
watch:
  gateway: /apis/networking.istio.io/v1beta1/namespaces/access-$ROUND/gateways/shop
arrange:
  - apply:
      apiVersion: networking.istio.io/v1beta1
      kind: Gateway
      metadata: { namespace: access-$ROUND, name: shop }
      spec:
        selector: { istio: ingress-gateway }
        servers: [{ hosts: [shop.example.com], port: { name: http, number: 80, protocol: HTTP } }]
  - apply:
      { apiVersion: networking.istio.io/v1beta1, kind: VirtualService, metadata: { namespace: access-$ROUND, name: shop },
        spec: { hosts: [shop.example.com], gateways: [shop, admin] } }
  - apply:
      { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, metadata: { namespace: access-$ROUND, name: api }, spec: { rules: [{}] } }
alert: { name: IstioHigh4xxErrorRate, labels: { destination_service_namespace: access-$ROUND, severity: warning } }
finding: ["recently: api", "(KIA1102): access-$ROUND/admin", "(KIA0302): access-$ROUND/shop"]
params:
  object: Gateway/shop
  saved: '{"selector": {"istio": "ingressgateway"}, "servers": [{"hosts": ["shop.example.com"], "port": {"name": "http", "number": 80, "protocol": "HTTP"}}]}'
outcome: unverified                       # no metric here shows the harm
recovered: [vars.gateway.spec.selector.istio == "ingressgateway"]
undo:
  at: patch gateways
  restores: [vars.gateway.spec]
