test: mesh-access-restore
given:
  params: { namespace: shop, object: AuthorizationPolicy/api, saved: '{"rules": [{}]}' }
  answers:
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    control: {}
    policies:
      items:
        - { metadata: { name: old, creationTimestamp: "2025-06-01T00:00:00Z" } }
        - { metadata: { name: api, creationTimestamp: "2025-06-01T00:00:00Z", lastEdit: { time: "2026-01-05T08:30:00Z", manager: kubectl-patch } } }
    gateways: {}
    routes: {}
    before: {}
    policy: { items: [{ metadata: { name: api }, spec: { rules: [] } }] }
    gateway: {}
    kubernetes.apply: { uid: u1 }
    policyStays: { spec: { rules: [{}] } }
cases:
  - name: a rise of 4xx proposes it
    alert: { name: IstioHigh4xxErrorRate, labels: { cluster: prod-a, destination_service_namespace: shop } }
    expect: { starts: { start: propose, params: { namespace: shop } } }
  - name: diagnose names the edited policy and the faults of Gateways, and links to Kiali
    mode: diagnose
    params: { object: "", saved: "", kiali: "https://kiali.example.com" }
    answers:
      gateways:
        items:
          - { metadata: { namespace: edge, name: public }, spec: { selector: { istio: ingres } } }
          - { metadata: { namespace: shop, name: inner }, spec: { selector: { istio: inner } } }
          - { metadata: { namespace: other, name: unused }, spec: { selector: { istio: none } } }
      routes: { items: [{ spec: { gateways: [mesh, edge/public, inner, inner.shop.svc.cluster.local, gone] } }] }
      each.0/proxies: {}
      proxies: { items: [{ ready: true }] }
    expect:
      outcome: done
      ran: []
      message: >-
        recently: api (kubectl-patch, 2026-01-05T08:30:00Z) (of 2). Gateways that routes name and that do not exist (KIA1102): shop/gone. Gateways without a Ready pod
        (KIA0302): edge/public. To set one back, specify "object" and "saved"; mesh-traffic-recover suspends a policy.
        Check the graph in Kiali: https://kiali.example.com/console/graph/namespaces/?namespaces=shop
  - name: naming a policy is not enough to change it
    params: { saved: "" }
    expect: { outcome: refused, ran: [], message: Nothing was changed }
  - name: a spec that selects other workloads is not applied
    answers: { policy: { items: [{ metadata: { name: api }, spec: { selector: { matchLabels: { app: api } } } }] } }
    expect: { outcome: refused, ran: [], message: "has selector, app, which the saved spec lacks" }
  - name: what Argo CD manages is left to Git
    answers: { control: { reverts: true, where: { en: "The manifest is in shop.git." } } }
    expect: { outcome: handed-over, message: shop.git, ran: [] }
  - name: an edited policy gets its saved spec
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: done, ran: [restore/setPolicy], inputs: { restore/setPolicy: { manifest: { spec: { rules: [{}] } } } } }
  - name: an undo gives the policy its spec from before
    answers: { policyStays: { error: denied } }
    responders:
      - { at: restore/put, by: hanako, approve: true }
      - { at: restore/put, by: taro, approve: true }
      - { at: restore/policyStays, by: taro, choose: undo, reason: it was meant }
    expect: { inputs: { restore/setPolicy/undo/policyBack: { manifest: { spec: { rules: [] } } } } }
  - name: an undo deletes a Gateway that was missing
    params: { object: Gateway/shop, saved: '{"servers": [{"hosts": ["shop.example.com"]}]}' }
    answers: { gatewayStays: { error: denied } }
    responders:
      - { at: restore/put, by: hanako, approve: true }
      - { at: restore/put, by: taro, approve: true }
      - { at: restore/gatewayStays, by: taro, choose: undo, reason: no help }
    expect: { inputs: { restore/setGateway/undo/gatewayOut: { name: shop, uid: u1 } } }
  - name: the policy is fixed before approval
    answers: { mesh-access-differs/latest/policy: [{ items: [{ spec: {} }] }, { items: [{ spec: { rules: [{}] } }] }] }
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: no-action, ran: [] }
  - name: a restored policy after which the harm is gone is verified
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: done, verified: true, message: from 40 % to 0 % }
  - name: a restored policy after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a restored policy is not verified by a diagnosis that cannot see the harm
    answers: { kubernetes.recovery: { gone: true, by: diagnosis } }
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }
  - name: another workload of the namespace that is down does not count as the harm
    answers: { kubernetes.recovery: { remains: true, by: diagnosis, summary: { en: Deployment/report has no pod. } } }
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: done, verified: false, message: Deployment/report has no pod }
  - name: failed requests that logs still show are waited out
    answers: { kubernetes.recovery: [{ remains: true, by: errors }, { remains: true, by: diagnosis }, { gone: true, by: errors }] }
    responders: [{ at: restore/put, by: hanako, approve: true }, { at: restore/put, by: taro, approve: true }]
    expect: { outcome: done, verified: true }
