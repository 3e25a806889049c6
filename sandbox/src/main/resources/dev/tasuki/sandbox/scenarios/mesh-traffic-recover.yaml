runbook: mesh-traffic-recover
story:
  en: A canary was removed, and Istio still sends it a fifth of the requests.
  ja: カナリアを削除した後も、Istio がリクエストの 2 割をそこへ送っています。
kinds:
  - { apiVersion: networking.istio.io/v1beta1, kind: VirtualService }
  - { apiVersion: networking.istio.io/v1beta1, kind: DestinationRule }
watch:
  api: /apis/apps/v1/namespaces/mesh-$ROUND/deployments/api
  route: /apis/networking.istio.io/v1beta1/namespaces/mesh-$ROUND/virtualservices/api
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: mesh-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api, version: v1 } }
        template:
          metadata: { labels: { app: api, version: v1 } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - apply:
      apiVersion: v1
      kind: Service
      metadata: { namespace: mesh-$ROUND, name: api }
      spec: { selector: { app: api }, ports: [{ port: 80 }] }
  - apply:
      apiVersion: networking.istio.io/v1beta1
      kind: DestinationRule
      metadata: { namespace: mesh-$ROUND, name: api }
      spec: { host: api, subsets: [{ name: v1, labels: { version: v1 } }, { name: v2, labels: { version: v2 } }] }
  - apply:
      apiVersion: networking.istio.io/v1beta1
      kind: VirtualService
      metadata: { namespace: mesh-$ROUND, name: api }
      spec:
        hosts: [api]
        http:
          - timeout: 3s
            route:
              - { destination: { host: api, subset: v1 }, weight: 80 }
              - { destination: { host: api, subset: v2 }, weight: 20 }
  - await: vars.api.status.readyReplicas == 2
metrics:
  - series: istio_requests_total{reporter="source",destination_service_namespace="mesh-$ROUND",destination_service_name="api",response_code="200"}
    per-second: vars.route.spec.http[0].route[0].weight
  - series: istio_requests_total{reporter="source",destination_service_namespace="mesh-$ROUND",destination_service_name="api",response_code="503"}
    per-second: vars.route.spec.http[0].route[1].weight
alert:
  name: IstioHigh5xxErrorRate
  labels: { destination_service_namespace: mesh-$ROUND, destination_service_name: api, severity: warning }
finding: ["api/v2, which has 0 Ready pods", move that traffic to api/v1]
params: { hold: 5s, steady: 5s }
kill-at: patch virtualservices
recovered:
  - vars.route.spec.http[0].route.map(r, r.weight) == [100, 0] && vars.route.spec.http[0].timeout == "3s"
undo:
  at: patch virtualservices
  restores:
    - vars.route.spec
