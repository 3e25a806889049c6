test: vulnerable-image-contain
given:
  params: { image: "shop/api:1.7", steady: 5s }
  answers:
    clusters.list: { names: [prod-a, prod-b] }
    kubernetes.image-users: {}
    search/clusters.0/found:
      uses:
        - { cluster: prod-a, namespace: shop, workload: Deployment/api, pod: api-1, image: "shop/api:1.7", field: /spec/template/spec/containers/0/image }
        - { cluster: prod-a, namespace: shop, workload: DaemonSet/edge, pod: "", image: "shop/api:1.7", field: /spec/template/spec/containers/0/image }
    search/clusters.1/found:
      uses:
        - { cluster: prod-b, namespace: shop, workload: StatefulSet/api, pod: api-0, image: "shop/api:1.7", field: /spec/template/spec/containers/0/image }
    kubernetes.controllers: {}
    app: { rolls: true, desired: 2, available: 2, needed: 1, kept: 2 }
    kubernetes.workload-health: { done: true, available: 2 }
cases:
  - name: a critical finding of Inspector is diagnosed
    alert: { source: eventbridge, name: A finding, labels: { vulnerableImage: shop/api, findingState: open, findingSeverity: critical, exploitAvailable: "false" } }
    expect: { starts: { start: diagnose, params: { image: shop/api } } }
  - name: so is a high one of Security Hub with an exploit
    alert: { source: securityhub, name: A finding, labels: { vulnerableImage: shop/api, findingState: open, findingSeverity: high, exploitAvailable: "true" } }
    expect: { starts: { start: diagnose } }
  - name: one without an exploit is not
    alert: { source: securityhub, name: A finding, labels: { vulnerableImage: shop/api, findingState: open, findingSeverity: high, exploitAvailable: "false" } }
    expect: { starts: false }
  - name: nor is a closed one
    alert: { source: eventbridge, name: A finding, labels: { vulnerableImage: shop/api, findingState: closed, findingSeverity: critical, exploitAvailable: "true" } }
    expect: { starts: false }
  - name: diagnose lists the workloads of all clusters
    mode: diagnose
    expect: { outcome: done, ran: [], message: "prod-a/shop/DaemonSet/edge, prod-b/shop/StatefulSet/api" }
  - name: an image that nothing runs needs nothing
    answers: { search/clusters.0/found: {}, search/clusters.1/found: {} }
    expect: { outcome: no-action }
  - name: a cluster that cannot be read is no all-clear
    answers: { search/clusters.0/found: {}, search/clusters.1/found: { error: denied } }
    expect: { outcome: handed-over, message: "Not read: prod-b" }
  - name: each workload is pinned
    params: { fixed: "shop/api@sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb" }
    responders:
      - { at: each.0/replace, by: hanako, approve: true }
      - { at: each.1/replace, by: hanako, approve: true }
      - { at: each.2/replace, by: hanako, approve: true }
    expect: { outcome: done, verified: true, ran: [each.0/pin/deployment, each.1/pin/daemonSet, each.2/pin/statefulSet] }
  - name: what GitOps would revert or an approver denies is left, and the rest stays pinned
    params: { fixed: "shop/api@sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb" }
    answers: { each.1/control: { reverts: true }, after/clusters.0/found: { uses: [{ workload: DaemonSet/edge }] } }
    responders:
      - { at: each.0/replace, by: hanako, approve: true }
      - { at: each.2/replace, by: hanako, approve: false, reason: not now }
    expect: { outcome: handed-over, message: DaemonSet/edge, ran: [each.0/pin/deployment], undone: [] }
  - name: an undo restores the old images
    params: { fixed: "shop/api@sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb" }
    answers: { each.2/healthy/ready: { hopeless: true } }
    responders:
      - { at: each.0/replace, by: hanako, approve: true }
      - { at: each.1/replace, by: hanako, approve: true }
      - { at: each.2/replace, by: hanako, approve: true }
      - { at: each.2/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, undone: [each.2/pin/statefulSet, each.1/pin/daemonSet, each.0/pin/deployment] }
  - name: a responder chooses the quarantine
    answers:              # the children end by themselves, since they refuse a system namespace
      search/clusters.0/found: { uses: [{ cluster: prod-a, namespace: falco, pod: api-1 }, { cluster: prod-a, namespace: falco, pod: api-1 }] }
      search/clusters.1/found: { uses: [{ cluster: prod-b, namespace: falco, pod: api-0 }, { cluster: prod-b, workload: CronJob/report }] }
      pod: { serviceAccount: api }
      kubernetes.get: {}
      kubernetes.list: {}
      kubernetes.pod-exposure: {}
      podIdentity: {}
    responders:
      - { at: remedy, by: jiro, answer: { quarantine: true } }
    expect: { outcome: handed-over, message: "need approval: 2" }
