test: cluster-diagnose
given:
  target: { name: prod-a }
  mode: diagnose
  answers:
    sql.sessions: {}
    api: { ok: true }
    nodes:
      items:
        - { name: n1, ready: true, instanceId: i-1, addresses: [10.0.1.17], conditions: { Ready: "True", DiskPressure: "False" } }
        - { name: n2, ready: true, conditions: { Ready: "True" } }
    pods: { items: [{ namespace: shop, name: api-1, ready: true }] }
    events: {}
    aws: { finding: { en: No cause was found in AWS for i-1. } }

cases:
  - name: an alert of node-exporter names the node and not the exporter
    alert: { name: NodeClockSkewDetected, cluster: prod-a,
             labels: { severity: warning, instance: "10.0.1.17:9100", job: node-exporter, namespace: monitoring, pod: node-exporter-x } }
    expect: { starts: { target: prod-a, start: diagnose, params: { node: 10.0.1.17 } } }
  - name: an alert about the monitoring itself starts nothing
    alert: { name: PrometheusRuleFailures, cluster: prod-a, labels: { severity: warning, namespace: monitoring, pod: prometheus-0 } }
    expect: { starts: false }
  - name: a critical alert that sums by service and drops the namespace names its Service
    alert: { name: IstioHighHTTPRequestErrorsCritical, cluster: prod-a, labels: { severity: critical, destination_canonical_service: api } }
    expect: { starts: { target: prod-a, start: diagnose, params: { workload: Service/api } } }
  - name: the alert of a probe gives its URL and its namespace
    alert: { name: BlackboxProbeFailed, cluster: prod-a, labels: { severity: critical, job: blackbox, namespace: shop, instance: "http://web.store/" } }
    expect: { starts: { params: { url: "http://web.store/", namespace: shop } } }
  - name: the warning of a probe needs no namespace
    alert: { name: BlackboxProbeFailed, cluster: prod-a, labels: { severity: warning, instance: "db.store:5432" } }
    expect: { starts: { params: { url: "db.store:5432" } } }

  - name: the Service behind a URL is diagnosed, and the fix is offered
    params: { url: "http://web.store/", namespace: shop }
    answers:
      backend: { namespace: store, workload: Service/web }
      cause:
        finding: { en: Service/api selects no pod. }
        causes:
          - { kind: service-selector, namespace: store, object: Service/api, related: true, fix: { action: set-field, namespace: store,
              object: Service/api, field: /spec/selector, known: true, title: { en: Restore the selector of Service/api } } }
    expect:
      message: Service/api selects no pod. http://web.store/ leads to Service/web in store.
      inputs: { probed/cause: { namespace: store, of: Service/web } }
      proposes: { runbook: workload-diagnose, title: Restore the selector of Service/api }
  - name: without a Service behind the URL the alert's namespace is diagnosed
    params: { url: "https://shop.example.com", namespace: shop }
    answers: { backend: { unread: [Gateway] }, cause: {} }
    expect: { message: "could not be listed: Gateway", inputs: { probed/cause: { namespace: shop, of: "" } } }
  - name: a database lock behind a URL gets its fix
    params: { url: "http://web.store/" }
    answers:
      backend: { namespace: store, workload: Service/web }
      cause: {}
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [batch], summary: { en: A session blocks 9 others. } }
    expect: { proposes: { runbook: db-sessions-end, params: { database: orders, namespace: store, workload: Service/web } } }
  - name: AWS and the database behind a URL are asked too
    params: { url: "http://web.store/" }
    answers:
      backend: { namespace: store, workload: Service/web }
      cause: { aws: [{ type: rds, id: orders }] }
      resources: { finding: { en: No cause was found in AWS. } }
      sql.sessions: { database: orders, cause: locks, summary: { en: A session blocks 9 others. } }
    expect: { message: A session blocks 9 others., states: { probed/resources: done } }
  - name: a URL outside the cluster is not blamed on any failing pod
    params: { url: "https://pay.example.com" }
    answers: { backend: {}, pods: { items: [{ namespace: mail, name: send-1 }] } }
    expect: { outcome: handed-over, message: Nothing was diagnosed, proposes: false }

  - name: a Service that one namespace has is diagnosed there
    params: { workload: Service/api }
    answers:
      asService: { items: [{ namespace: shop, name: api }] }
      ofWorkload: { finding: { en: Its selector matches no pod. } }
    expect: { outcome: handed-over, message: Its selector matches no pod. Service/api is in shop., states: { workloadFound: done } }
  - name: of two Deployments with one name neither is chosen
    params: { workload: Deployment/api }
    answers: { asDeployment: { items: [{ namespace: shop, name: api }, { namespace: test, name: api }] } }
    expect: { outcome: handed-over, message: "Deployment/api was not diagnosed: 2 namespaces have one. No node of 2" }
  - name: a pod that is gone is said to be, and the cluster is diagnosed
    params: { workload: Pod/istiod-1 }
    answers: { asPod: { items: [] } }
    expect: { outcome: handed-over, message: No namespace has Pod/istiod-1. No node of 2 }
  - name: a node is found by its address, and a quiet one is no all-clear
    params: { node: 10.0.1.17 }
    expect: { outcome: handed-over, ran: [], message: "No cause was found in AWS for i-1. n1 is Ready and reports no fault. There was no warning about a node in the last hour. Pods that are not Ready: 0 of 1. Kubernetes does not see" }
  - name: a quiet cluster is no all-clear
    expect: { outcome: handed-over, message: "No node of 2 reports a fault." }
  - name: a machine outside the cluster is left alone
    params: { node: 10.9.9.9 }
    expect: { outcome: no-action, message: is not a node of prod-a }
  - name: an API server that is not ready comes first
    answers: { api: { ok: false, reachable: true, failed: [etcd] } }
    expect: { outcome: handed-over, message: "not ready: etcd" }
  - name: a node that is down is named
    answers: { nodes: { items: [{ name: n2, ready: false, conditions: { Ready: Unknown } }] } }
    expect: { outcome: handed-over, message: "Conditions: n2 Ready=Unknown.", states: { nodeDown: done } }
  - name: a fault of the node and its warnings are named
    params: { node: n1 }
    answers:
      nodes: { items: [{ name: n1, ready: true, conditions: { Ready: "True", KernelDeadlock: "True" } }] }
      events: { events: [{ reason: TaskHung }] }
    expect: { outcome: handed-over, message: "n1 KernelDeadlock=True. Warnings of the last hour: TaskHung.", states: { nodeFaulty: done } }
  - name: of the pods that fail, that of kube-system is diagnosed
    answers:
      pods: { items: [{ namespace: a, name: api-1, ready: false }, { namespace: kube-system, name: coredns-1, ready: false }] }
      why: { finding: { en: CoreDNS crashes. }, causes: [{ kind: crash, related: true }] }
    expect: { outcome: handed-over, message: "CoreDNS crashes. No node of 2 reports a fault.", states: { podFails: done } }

  - name: a database lock behind the failure gets its fix
    mode: diagnose
    params: { workload: Service/api }
    answers:
      asService: { items: [{ namespace: shop, name: api }] }
      ofWorkload: {}
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], summary: { en: Job/backfill holds a lock. } }
    expect: { outcome: handed-over, message: holds a lock, proposes: { runbook: db-sessions-end } }

  - name: a database lock is named even where no session may be ended
    mode: diagnose
    params: { workload: Service/api }
    answers:
      asService: { items: [{ namespace: shop, name: api }] }
      ofWorkload: {}
      sql.sessions: { database: orders, cause: locks, summary: { en: Job/backfill holds a lock. } }
    expect: { outcome: handed-over, message: holds a lock, proposes: false }
