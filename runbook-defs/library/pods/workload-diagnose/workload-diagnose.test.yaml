test: workload-diagnose
given:
  target: { name: prod-a }
  params: { namespace: shop, workload: Service/frontend, steady: 5s }
  answers:
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    why:
      finding: { en: Service/api selects no pod. }
      causes:
        - { kind: service-selector, object: Service/api, related: true, fix: { action: set-field, namespace: shop, object: Service/api,
            field: /spec/selector, before: '{"app":"api-server"}', after: '{"app":"api"}', known: true } }
    workload-has-cause/latest: { causes: [{ kind: service-selector, related: true }] }
    kubernetes.controllers: {}
    sql.sessions: {}
    selected: { items: [{ name: api-1, ready: true }, { name: api-2, ready: false }] }
    around/health: {}
    around/alerts: {}
    around/freeze: {}
    before: {}
    again: { desired: 1, available: 1 }
    app: { workload: Deployment/api, release: { revision: 41, previous: 40 } }
    workload-may-roll/current: { rolls: true, available: 3, kept: 3, needed: 2, release: { revision: 41 } }
    memory-fits/nodes: { items: [{ name: n1, ready: true, allocatableMemoryBytes: 8589934592 }] }
    cpu-fits/nodes: { items: [{ name: n1, ready: true, allocatableCpu: 2.0 }] }
    seen: { observed: true }
    ready: { done: true, available: 3 }

cases:
  - name: a warning about a service starts it
    alert: { name: HighErrorRate, severity: medium, cluster: prod-a, labels: { namespace: shop, service: frontend, pod: frontend-1 } }
    expect: { starts: { target: prod-a, start: propose, params: { namespace: shop, workload: Service/frontend } } }

  - name: a critical alert starts it too, so that the cause does not wait for the triage
    alert: { name: HighErrorRate, severity: critical, cluster: prod-a, labels: { namespace: shop, service: frontend } }
    expect: { starts: { start: propose, params: { namespace: shop, workload: Service/frontend } } }

  - name: the URL of a probe is looked up by another runbook
    alert: { name: BlackboxProbeFailed, severity: medium, cluster: prod-a, labels: { namespace: shop, instance: "http://web.store" } }
    expect: { starts: false }

  - name: a stock alert names its workload and not the exporter
    alert: { name: KubeDaemonSetMisScheduled, severity: medium, cluster: prod-a, labels: { namespace: shop, daemonset: agent, service: kube-state-metrics } }
    expect: { starts: { params: { workload: DaemonSet/agent } } }

  - name: an alert about a node is not about its exporter
    alert: { name: NodeClockSkewDetected, severity: medium, cluster: prod-a, labels: { namespace: monitoring, service: node-exporter } }
    expect: { starts: false }

  - name: diagnose gives the finding
    mode: diagnose
    expect: { outcome: done, message: Service/api selects no pod., ran: [] }

  - name: what AWS says about the resources on the path is part of the finding
    target: { name: prod-a, account: shop }
    answers:
      why: { aws: [{ type: rds, id: orders, usedBy: Deployment/api, error: connection refused }] }
      aws: { causes: [orders], finding: { en: taro called RebootDBInstance on orders. } }
    expect: { outcome: handed-over, message: RebootDBInstance, ran: [] }

  - name: a cluster without an account says that AWS was not checked
    target: { name: prod-a, account: "" }
    answers: { why: { aws: [{ type: rds, id: orders }] } }
    expect: { outcome: handed-over, message: AWS was not checked, ran: [] }

  - name: no cause is handed over and not called healthy
    answers: { why: { finding: { en: This is not an all-clear. } } }
    expect: { outcome: handed-over, message: not an all-clear, ran: [] }

  - name: a cause that nothing ties to the alert is not fixed
    answers:
      why: { causes: [{ kind: crash, object: Deployment/mail, fix: { action: restart, namespace: shop, object: Deployment/mail } }] }
    expect: { outcome: handed-over, ran: [] }

  - name: a known value is put back without a form
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect:
      outcome: done
      verified: true
      message: "Fixed: Service/api. The error rate has gone from 40 % to 0 %."
      ran: [fields.0/field/service]
      inputs: { fields.0/field/service: { name: api, field: /spec/selector, from: '{"app":"api-server"}', to: '{"app":"api"}' } }

  - name: a cause that stays holds the run, and an undo swaps the values
    params: { steady: 1m }
    answers: { again: { desired: 1, available: 1, causes: [{ kind: service-selector, object: Service/api, related: true }] } }
    responders:
      - { at: fields.0/field/put, by: hanako, approve: true }
      - { at: fields.0/field/put, by: taro, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
      - { at: fields.0/field/service/undo, by: taro, choose: retry }
    expect:
      outcome: failed
      ran: [fields.0/field/service]
      undone: [fields.0/field/service]
      inputs: { fields.0/field/service/undo: { from: '{"app":"api"}', to: '{"app":"api-server"}' } }

  - name: errors that remain are not reported as fixed
    answers: { last: { finding: { en: It logs errors. }, causes: [{ kind: errors, related: true }] },
               again: { causes: [{ kind: errors, object: Deployment/frontend, related: true }] } }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: handed-over, message: something remains. It logs errors. }

  - name: requests that still fail for no known cause are not reported as fixed
    answers: { again: { harmed: true }, last: { finding: { en: POST /cart has answered 500. }, harmed: true } }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: handed-over, message: something remains. POST /cart has answered 500. }

  - name: a cause that is gone by the time of the approval changes nothing
    answers: { workload-has-cause/latest: [{ causes: [{ kind: service-selector, related: true }] }, {}] }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: no-action, ran: [] }

  - name: a suggestion can be corrected, and the refused workload tries again
    answers:
      why:
        causes:
          - { kind: quota, object: ResourceQuota/budget, related: true, fix: { action: raise-quota, namespace: shop, object: ResourceQuota/budget,
              field: /spec/hard/pods, before: "2", after: "4", thenRestart: Deployment/api } }
    responders:
      - { at: fields.0/field/form, by: jiro, answer: { value: '"6"' } }
      - { at: fields.0/field/put, by: hanako, approve: true }
      - { at: fields.0/field/put, by: taro, approve: true }
    expect:
      outcome: done
      ran: [fields.0/field/resourceQuota, fields.0/field/wakeDeployment]
      inputs: { fields.0/field/resourceQuota: { from: '"2"', to: '"6"' } }

  - name: a ConfigMap is put back and its pods are restarted under one approval
    answers:
      why:
        causes:
          - { kind: config-changed, object: ConfigMap/api, related: true, fix: { action: set-field, namespace: shop, object: ConfigMap/api,
              field: /data/POOL, before: '"0"', after: '"20"', known: true, thenRestart: Deployment/api } }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }]
    expect: { outcome: done, ran: [fields.0/field/configMap, fields.0/field/restart/deployment] }

  - name: only the blamed taint is removed
    answers:
      why:
        causes: [{ kind: node-tainted, object: Node/n1, related: true, fix: { action: remove-taint, object: Node/n1, field: "reserved:NoSchedule", names: [n1] } }]
      kubernetes.get: { spec: { taints: [{ key: reserved, value: batch, effect: NoSchedule }, { key: gpu, effect: PreferNoSchedule }] } }
    responders: [{ at: nodes.0/open/admit, by: hanako, approve: true }, { at: nodes.0/open/admit, by: taro, approve: true }]
    expect: { outcome: done, inputs: { nodes.0/open/admit.0/change: { field: /spec/taints, to: '[{"effect":"PreferNoSchedule","key":"gpu"}]' } } }

  - name: a cordoned node is uncordoned, and an undo cordons it again
    answers:
      why: { causes: [{ kind: node-cordoned, object: Node/n1, related: true, fix: { action: uncordon, object: Node/n1, names: [n1] } }] }
      kubernetes.get: { spec: { unschedulable: true } }
      again: { error: denied }
    responders:
      - { at: nodes.0/open/admit, by: hanako, approve: true }
      - { at: nodes.0/open/admit, by: taro, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
      - { at: nodes.0/open/admit.0/change/undo, by: taro, choose: retry }
    expect: { outcome: failed, undone: [nodes.0/open/admit.0/change], inputs: { nodes.0/open/admit.0/change: { field: /spec/unschedulable, from: "true", to: "" } } }

  - name: a blamed release is rolled back
    answers:
      why: { causes: [{ kind: release, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, fromRevision: 41, toRevision: 40 } }] }
    responders: [{ at: workloads.0/pods/back, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { workloads.0/pods/back/deployment: { name: api, toRevision: 40 } } }

  - name: a release that came after the diagnosis is not rolled back
    answers:
      why: { causes: [{ kind: release, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, fromRevision: 41, toRevision: 40 } }] }
      workload-may-roll/current: { rolls: true, release: { revision: 42 } }
    responders: [{ at: workloads.0/pods/back, by: hanako, approve: true }, { at: workloads.0/pods/back, by: taro, choose: abort, reason: a new release }]
    expect: { outcome: aborted, ran: [] }

  - name: pods that hold an old Secret are all restarted, also under GitOps
    answers:
      why: { causes: [{ kind: config-stale, related: true, managedBy: { tool: flux }, fix: { action: restart, namespace: shop, object: Deployment/api } }] }
    responders: [{ at: workloads.0/pods/restart, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { workloads.0/pods/restart/deployment: { all: true } } }

  - name: a memory limit is raised
    answers:
      why: { causes: [{ kind: memory-limit, related: true, fix: { action: raise-memory, namespace: shop, object: Deployment/api, container: api, before: 512Mi, after: 768Mi } }] }
    responders: [{ at: workloads.0/pods/memory, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { workloads.0/pods/memory/deployment: { memoryLimit: 768Mi } } }

  - name: a limit that fits no node is not set
    answers:
      why: { causes: [{ kind: memory-limit, related: true, fix: { action: raise-memory, namespace: shop, object: Deployment/api, container: api, before: 512Mi, after: 768Mi } }] }
      memory-fits/nodes: { items: [{ name: n1, ready: true, allocatableMemoryBytes: 1073741824 }] }
    responders: [{ at: workloads.0/pods/memory, by: hanako, approve: true }, { at: workloads.0/pods/memory, by: taro, choose: abort, reason: no room }]
    expect: { outcome: aborted, ran: [] }

  - name: what Argo CD manages is not changed
    answers:
      why:
        finding: { en: make the change there }
        causes: [{ kind: service-selector, related: true, managedBy: { tool: argocd }, fix: { action: set-field, namespace: shop, object: Service/api } }]
      trace: { way: manual }
    expect: { outcome: handed-over, message: make the change there, ran: [] }

  - name: a field that an autoscaler would revert is handed over before any approval
    answers:
      control: { reverts: true, where: { en: "Change it in ScaledObject shop/api (spec.minReplicaCount, spec.maxReplicaCount)." } }
    responders: []
    expect: { outcome: handed-over, message: ScaledObject shop/api, asked: [], ran: [] }

  - name: a fault in a declared repository goes to gitops-fix
    answers:
      why: { causes: [{ kind: service-selector, related: true, managedBy: { tool: flux }, fix: { action: set-field, namespace: shop, object: Service/api } }] }
      trace: { way: git, origin: { en: Commit 500e9de changed it. } }
    expect: { outcome: handed-over, message: Commit 500e9de, proposes: { runbook: gitops-fix, params: { workload: Service/frontend } }, ran: [] }

  - name: without the repository, the sync that broke a Service goes to release-rollback
    answers:
      why: { causes: [{ kind: service-selector, related: true, managedBy: { tool: argocd, name: shop }, fix: { action: set-field, namespace: shop, object: Service/api } }] }
      trace: { way: pause, deployer: { kind: Application, name: shop, goodSync: 3 } }
    expect: { outcome: handed-over, proposes: { runbook: release-rollback, params: { workload: Application/shop } }, ran: [] }

  - name: a Role is changed only on request
    answers:
      why: { causes: [{ kind: api-forbidden, related: true, fix: { action: set-field, namespace: shop, object: Role/reader, field: /rules } }] }
    expect: { outcome: handed-over, message: Role/reader is protected, ran: [] }

  - name: a finalizer is never removed
    answers:
      why: { causes: [{ kind: finalizer, related: true, fix: { action: set-field, namespace: shop, object: ConfigMap/export, field: /metadata/finalizers } }] }
    expect: { outcome: handed-over, ran: [] }

  - name: an Ingress, a policy and a quota are each approved, and undone
    answers:
      again: { error: denied }
      why:
        causes:
          - { kind: ingress, related: true, fix: { action: set-field, namespace: shop, object: Ingress/shop, known: true,
              field: /spec/defaultBackend/service/name, before: '"old"', after: '"api"' } }
          - { kind: network-policy, related: true, fix: { action: set-field, namespace: shop, object: NetworkPolicy/api, known: true,
              field: /spec/ingress, before: '[]', after: '[{}]' } }
          - { kind: quota, related: true, fix: { action: set-field, namespace: shop, object: ResourceQuota/budget, known: true,
              field: /spec/hard/limits.memory, before: '"4Gi"', after: '', thenRestart: StatefulSet/db } }
    responders:
      - { at: fields.0/field/put, by: hanako, approve: true }
      - { at: fields.0/field/put, by: taro, approve: true }
      - { at: fields.1/field/put, by: hanako, approve: true }
      - { at: fields.1/field/put, by: taro, approve: true }
      - { at: fields.2/field/put, by: hanako, approve: true }
      - { at: fields.2/field/put, by: taro, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
      - { at: fields.2/field/resourceQuota/undo, by: taro, choose: retry }
      - { at: fields.1/field/networkPolicy/undo, by: taro, choose: retry }
      - { at: fields.0/field/ingress/undo, by: taro, choose: retry }
    expect:
      outcome: failed
      inputs:
        fields.2/field/resourceQuota/undo: { from: '', to: '"4Gi"' }
        fields.1/field/networkPolicy/undo: { from: '[{}]', to: '[]' }
        fields.0/field/ingress/undo: { from: '"api"', to: '"old"' }

  - name: on request a namespace label and a Role are put back too
    params: { protected: true }
    answers:
      again: { error: denied }
      why:
        causes:
          - { kind: pod-security, related: true, fix: { action: set-field, object: Namespace/shop, known: true,
              field: /metadata/labels/pod-security.kubernetes.io~1enforce, before: '"restricted"', after: '"baseline"' } }
          - { kind: api-forbidden, related: true, fix: { action: set-field, namespace: shop, object: Role/reader, known: true,
              field: /rules, before: '[]', after: '[{"verbs":["get"]}]', thenRestart: StatefulSet/db } }
          - { kind: wrong-address, related: true, fix: { action: set-field, namespace: shop, object: ConfigMap/agent, known: true,
              field: /data/HOST, before: '"old"', after: '"db"', thenRestart: DaemonSet/agent } }
    responders:
      - { at: fields.0/field/put, by: hanako, approve: true }
      - { at: fields.0/field/put, by: taro, approve: true }
      - { at: fields.1/field/put, by: hanako, approve: true }
      - { at: fields.1/field/put, by: taro, approve: true }
      - { at: fields.2/field/put, by: hanako, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
      - { at: fields.1/field/role/undo, by: taro, choose: retry }
      - { at: fields.0/field/label/undo, by: taro, choose: retry }
    expect:
      outcome: failed
      inputs:
        fields.2/field/configMap/undo: { from: '"db"', to: '"old"' }
        fields.1/field/role/undo: { from: '[{"verbs":["get"]}]', to: '[]' }
        fields.0/field/label/undo: { from: '"baseline"', to: '"restricted"' }

  - name: replica counts are put back, and undone
    answers:
      again: { error: denied }
      why:
        causes:
          - { kind: scaled-to-zero, related: true, fix: { action: set-field, namespace: shop, object: Deployment/api, known: true,
              field: /spec/replicas, before: '0', after: '3' } }
          - { kind: scaled-to-zero, related: true, fix: { action: set-field, namespace: shop, object: StatefulSet/db, known: true,
              field: /spec/replicas, before: '0', after: '1' } }
          - { kind: autoscaler-at-maximum, related: true, fix: { action: set-field, namespace: shop, object: HorizontalPodAutoscaler/web, known: true,
              field: /spec/maxReplicas, before: '2', after: '9' } }
    responders:
      - { at: fields.0/field/put, by: hanako, approve: true }
      - { at: fields.1/field/put, by: hanako, approve: true }
      - { at: fields.2/field/put, by: hanako, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      inputs:
        fields.2/field/horizontalPodAutoscaler/undo: { from: '9', to: '2' }
        fields.1/field/statefulSet/undo: { from: '1', to: '0' }
        fields.0/field/deployment/undo: { from: '3', to: '0' }

  - name: each kind of workload is rolled back after its evidence is saved, and undone
    answers:
      again: { error: denied }
      app: { release: { revision: 41, previous: 40, previousImages: ["111122223333.dkr.ecr.eu-west-1.amazonaws.com/shop/api:1.7"] }, fault: { pod: api-1 } }
      ecr: {}
      crashLog: {}
      log: {}
      manifest: { metadata: { uid: u1 } }
      events: {}
      workloads.1/pods/settle/seen: { observed: true, blocking: [{ name: db-0, uid: u2 }] }
      why:
        causes:
          - { kind: release, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, fromRevision: 41, toRevision: 40 } }
          - { kind: release, related: true, fix: { action: roll-back, namespace: shop, object: StatefulSet/db, fromRevision: 41, toRevision: 40 } }
          - { kind: release, related: true, fix: { action: roll-back, namespace: shop, object: DaemonSet/agent, fromRevision: 41, toRevision: 40 } }
    responders:
      - { at: workloads.0/pods/back, by: hanako, approve: true }
      - { at: workloads.1/pods/back, by: hanako, approve: true }
      - { at: workloads.1/pods/settle/unblock, by: hanako, approve: true }
      - { at: workloads.2/pods/back, by: hanako, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      undone: [workloads.2/pods/back/daemonSet, workloads.1/pods/back/statefulSet, workloads.0/pods/back/deployment]

  - name: each kind of workload gets more memory, and its revision back by an undo
    answers:
      again: { error: denied }
      why:
        causes:
          - { kind: memory-limit, related: true, fix: { action: raise-memory, namespace: shop, object: Deployment/api, container: main, before: 512Mi, after: 768Mi } }
          - { kind: memory-limit, related: true, fix: { action: raise-memory, namespace: shop, object: StatefulSet/db, container: main, before: 512Mi, after: 768Mi } }
          - { kind: memory-limit, related: true, fix: { action: raise-memory, namespace: shop, object: DaemonSet/agent, container: main, before: 512Mi, after: 768Mi } }
    responders:
      - { at: workloads.0/pods/memory, by: hanako, approve: true }
      - { at: workloads.1/pods/memory, by: hanako, approve: true }
      - { at: workloads.2/pods/memory, by: hanako, approve: true }
      - { at: again, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      undone: [workloads.2/pods/memory/daemonSet, workloads.1/pods/memory/statefulSet, workloads.0/pods/memory/deployment]

  - name: after a crash only the failing pods are restarted
    answers:
      why:
        causes:
          - { kind: crash, related: true, fix: { action: restart, namespace: shop, object: StatefulSet/db } }
          - { kind: crash, related: true, fix: { action: restart, namespace: shop, object: DaemonSet/agent } }
    responders:
      - { at: workloads.0/pods/restart, by: hanako, approve: true }
      - { at: workloads.1/pods/restart, by: hanako, approve: true }
    expect: { outcome: done, inputs: { workloads.0/pods/restart/statefulSet: { all: false }, workloads.1/pods/restart/daemonSet: { all: false } } }

  - name: a release of Argo CD goes to release-rollback
    answers:
      why: { causes: [{ related: true, kind: release, managedBy: { tool: argocd }, fix: { action: roll-back, namespace: shop, object: Deployment/api } }] }
      trace: { way: pause }
    expect: { outcome: handed-over, proposes: { runbook: release-rollback }, ran: [] }

  - name: a limit of Argo CD goes to pod-oom-eviction-recover
    answers:
      why: { causes: [{ related: true, kind: memory-limit, managedBy: { tool: argocd }, fix: { action: raise-memory, namespace: shop, object: Deployment/api } }] }
      trace: { way: pause }
    expect: { outcome: handed-over, proposes: { runbook: pod-oom-eviction-recover }, ran: [] }

  - name: a node that is down goes to node-replace
    answers:
      why: { causes: [{ related: true, kind: node-down, object: Node/n1, fix: { action: manual } }] }
    expect: { outcome: handed-over, proposes: { runbook: node-replace, params: { node: n1 }, title: Replace the node n1 }, ran: [] }

  - name: a webhook is bypassed only for a while, by its own runbook
    answers:
      why: { causes: [{ related: true, kind: webhook, fix: { action: set-field, object: ValidatingWebhookConfiguration/rules } }] }
    expect: { outcome: handed-over, proposes: { runbook: admission-webhook-bypass }, ran: [] }

  - name: an established webhook that is down goes to its runbook too
    answers:
      why: { causes: [{ related: true, kind: webhook, reason: unreachable, object: ValidatingWebhookConfiguration/rules, fix: { action: manual } }] }
    expect: { outcome: handed-over, proposes: { runbook: admission-webhook-bypass }, ran: [] }

  - name: a new policy goes to network-policy-restore
    answers:
      why: { causes: [{ related: true, kind: network-policy, fix: { action: delete, namespace: shop, object: NetworkPolicy/deny } }] }
    expect: { outcome: handed-over, proposes: { runbook: network-policy-restore }, ran: [] }

  - name: a failed Job goes to batch-rerun
    answers:
      why: { causes: [{ related: true, kind: job-failed, fix: { action: rerun, namespace: shop, object: Job/bill } }] }
    expect: { outcome: handed-over, proposes: { runbook: batch-rerun }, ran: [] }

  - name: an alert of a mesh names its Service
    alert: { name: TasukiMeshHighLatency, cluster: prod-a, labels: { namespace: shop, workload: api } }
    expect: { starts: { params: { namespace: shop, workload: Service/api } } }

  - name: a monitor of Datadog names its Deployment
    alert: { source: datadog, name: Many errors, severity: high, cluster: prod-a, labels: { kube_namespace: shop, kube_deployment: api } }
    expect: { starts: { params: { namespace: shop, workload: Deployment/api } } }
  - name: an alert about a PodDisruptionBudget is followed to its pods
    alert: { name: KubePdbNotEnoughHealthyPods, labels: { cluster: prod-a, job: kube-state-metrics, namespace: shop, poddisruptionbudget: api } }
    expect: { starts: { start: propose, params: { namespace: shop, workload: PodDisruptionBudget/api } } }

  - name: a fix after which the harm remains is handed over
    params: { steady: 5m }
    answers: { measure: { remains: true, summary: { en: The latency is still 2.1s. } } }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: handed-over, message: "did not remove the harm, and stays in place. The latency is still 2.1s.", undone: [] }

  - name: a harm that fades is waited for
    params: { steady: 5m }
    answers:
      again: { desired: 1, available: 1, harmed: true }
      measure: [{ remains: true }, { remains: true }, { remains: true }, { gone: true }]
      last: {}
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: done, verified: true }

  - name: a harm that cannot be measured leaves the change not verified
    answers: { measure: { summary: { en: Prometheus does not answer. } } }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: done, verified: false, within: 2m,
              message: "Changed, not verified. The change was made in Service/api. Prometheus does not answer." }

  - name: a harm that is gone only at the last look is not verified
    answers: { measure: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, { gone: true }] }
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: done, verified: false }

  - name: a run whose reason is the name of an alert asks for that alert
    reason: HighRequestLatency
    responders: [{ at: fields.0/field/put, by: hanako, approve: true }, { at: fields.0/field/put, by: taro, approve: true }]
    expect: { outcome: done, inputs: { harm/measure: { alert: HighRequestLatency } } }

  - name: a dry run measures nothing
    mode: dry-run
    answers: { measure: { remains: true } }
    expect: { outcome: done, ran: [], within: 5s, states: { harm/measure: skipped } }

  - name: a CPU limit that throttles is raised
    answers:
      why: { causes: [{ kind: cpu-throttled, related: true, fix: { action: raise-cpu, namespace: shop, object: Deployment/api, container: api, before: 200m, after: 400m } }] }
    responders: [{ at: workloads.0/pods/cpu, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, inputs: { workloads.0/pods/cpu/deployment: { container: api, cpuLimit: 400m } } }

  - name: a CPU limit that fits no node is not set
    answers:
      why: { causes: [{ kind: cpu-throttled, related: true, fix: { action: raise-cpu, namespace: shop, object: Deployment/api, container: api, before: 200m, after: 400m } }] }
      cpu-fits/nodes: { items: [{ name: n1, ready: true, allocatableCpu: 0.25 }] }
    responders: [{ at: workloads.0/pods/cpu, by: hanako, approve: true }, { at: workloads.0/pods/cpu, by: taro, choose: abort, reason: no room }]
    expect: { outcome: aborted, ran: [] }

  - name: a CPU limit of a Deployment that still throttles holds the run, and is undone
    params: { steady: 1m }
    answers:
      why: { causes: [{ kind: cpu-throttled, related: true, fix: { action: raise-cpu, namespace: shop, object: Deployment/api, container: api, before: 200m, after: 400m } }] }
      again: { desired: 1, available: 1, causes: [{ kind: cpu-throttled, related: true }] }
    responders: [{ at: workloads.0/pods/cpu, by: hanako, approve: true }, { at: again, by: taro, choose: undo, reason: it did not help }]
    expect: { outcome: failed, undone: [workloads.0/pods/cpu/deployment], inputs: { workloads.0/pods/cpu/deployment/undo/deploymentUndo: { toRevision: 41 } } }

  - name: a CPU limit of a StatefulSet that still throttles holds the run, and is undone
    params: { steady: 1m }
    answers:
      why: { causes: [{ kind: cpu-throttled, related: true, fix: { action: raise-cpu, namespace: shop, object: StatefulSet/api, container: api, before: 200m, after: 400m } }] }
      again: { desired: 1, available: 1, causes: [{ kind: cpu-throttled, related: true }] }
    responders: [{ at: workloads.0/pods/cpu, by: hanako, approve: true }, { at: again, by: taro, choose: undo, reason: it did not help }]
    expect: { outcome: failed, undone: [workloads.0/pods/cpu/statefulSet], inputs: { workloads.0/pods/cpu/statefulSet/undo/statefulSetUndo: { toRevision: 41 } } }

  - name: a CPU limit of a DaemonSet that still throttles holds the run, and is undone
    params: { steady: 1m }
    answers:
      why: { causes: [{ kind: cpu-throttled, related: true, fix: { action: raise-cpu, namespace: shop, object: DaemonSet/api, container: api, before: 200m, after: 400m } }] }
      again: { desired: 1, available: 1, causes: [{ kind: cpu-throttled, related: true }] }
    responders: [{ at: workloads.0/pods/cpu, by: hanako, approve: true }, { at: again, by: taro, choose: undo, reason: it did not help }]
    expect: { outcome: failed, undone: [workloads.0/pods/cpu/daemonSet], inputs: { workloads.0/pods/cpu/daemonSet/undo/daemonSetUndo: { toRevision: 41 } } }

  - name: more traffic gets the replicas that the form confirms
    answers:
      why:
        causes: [{ kind: traffic, related: true, fix: { action: set-field, namespace: shop, object: Deployment/api, field: /spec/replicas, before: "2", after: "5" } }]
    responders:
      - { at: fields.0/field/form, by: jiro, answer: {} }
      - { at: fields.0/field/put, by: hanako, approve: true }
    expect: { outcome: done, verified: true, ran: [fields.0/field/deployment], inputs: { fields.0/field/deployment: { from: "2", to: "5" } } }

  - name: a volume that is about to fill goes to its runbook
    answers:
      why: { causes: [{ kind: volume-filling, related: true, fix: { action: grow-volume, namespace: shop, object: PersistentVolumeClaim/data } }] }
    expect: { outcome: handed-over, ran: [], proposes: { runbook: volume-capacity-iops-recover } }

  - name: a noisy neighbour goes to the runbook that relieves its node
    answers: { why: { causes: [{ kind: noisy-neighbour, object: Pod/miner-1, reason: n1, related: true, fix: { action: manual } }] } }
    expect: { outcome: handed-over, ran: [], proposes: { runbook: node-load-relieve } }

  - name: a slow node goes to the runbook that retires it
    answers: { why: { causes: [{ kind: node-slow, object: Node/n1, related: true, fix: { action: manual } }] } }
    expect: { outcome: handed-over, ran: [], proposes: { runbook: node-retire } }

  - name: a fault that Git no longer has goes to argocd-sync-recover
    answers:
      why: { causes: [{ related: true, kind: release, managedBy: { tool: argocd, name: shop }, fix: { action: roll-back, namespace: shop, object: Deployment/api } }] }
      trace: { way: corrected, deployer: { kind: Application, name: shop }, note: { en: The branch main no longer has the fault. } }
    expect: { outcome: handed-over, message: no longer has the fault, proposes: { runbook: argocd-sync-recover }, ran: [] }

  - name: a fix that would not stay is handed over with the place to edit
    answers:
      why: { causes: [{ related: true, kind: release, managedBy: { tool: argocd, name: shop }, fix: { action: roll-back, namespace: shop, object: Deployment/api } }] }
      trace: { way: manual, note: { en: Edit the chart. } }
    expect: { outcome: handed-over, message: Edit the chart, proposes: false, ran: [] }

  - name: an edited ConfigMap whose earlier value only Git knows goes to gitops-fix
    answers:
      why: { causes: [{ related: true, kind: config-changed, namespace: shop, object: ConfigMap/edge, managedBy: { tool: flux }, fix: { action: manual } }] }
      trace: { way: git }
    expect: { outcome: handed-over, proposes: { runbook: gitops-fix, params: { workload: Service/frontend } }, ran: [] }
  - name: a lock in a declared database is named in place of its symptom
    answers:
      why: { causes: [{ kind: readiness-probe, related: true, fix: { action: manual } }] }
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], summary: { en: Job/backfill holds a lock. } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: Job/backfill holds a lock }
  - name: a scanned table is named in place of the slowness
    answers:
      why: { causes: [{ kind: slow, related: true, fix: { action: manual } }] }
      sql.sessions: { database: orders }
      sql.statements: { database: orders, cause: scans, summary: { en: The table users is scanned. } }
    responders: []
    expect: { outcome: handed-over, ran: [], states: { statements/slow: done }, message: The table users is scanned }
  - name: a statement that may be harmless is only mentioned
    answers:
      why: { causes: [] }
      sql.sessions: { database: orders }
      sql.statements: { database: orders, summary: { en: A report is worth a look. } }
    responders: []
    expect: { outcome: handed-over, states: { nothing: done }, message: A report is worth a look }
  - name: statements that cannot be read are not taken for fast ones
    answers: { why: { causes: [] }, sql.sessions: { database: orders }, sql.statements: { error: denied } }
    responders: []
    expect: { outcome: handed-over, message: The statements of the database could not be read }
  - name: a slow statement does not hide a failing dependency
    answers:
      why: { causes: [{ kind: dependency, related: true, fix: { action: manual } }], finding: { en: The bank does not answer. } }
      sql.sessions: { database: orders }
      sql.statements: { database: orders, cause: slow }
    responders: []
    expect: { outcome: handed-over, message: The bank does not answer }
  - name: a lock does not hide a cause of another kind
    answers:
      why: { causes: [{ kind: image-denied, related: true, fix: { action: manual } }], finding: { en: The registry refuses. } }
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], summary: { en: Job/backfill holds a lock. } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: The registry refuses }
  - name: a lock is named even where no session may be ended
    answers:
      why: { causes: [] }
      sql.sessions: { database: orders, cause: locks, summary: { en: Job/backfill holds a lock. } }
    responders: []
    expect: { outcome: handed-over, states: { database/reported: done }, message: Job/backfill holds a lock }

  - name: a fault that is already gone is reported as that
    answers: { why: { clear: true } }
    expect: { outcome: no-action, message: The fault is already gone, ran: [] }

  - name: a diagnosis offers the runbook of a team's row, and does not evaluate its parameters
    mode: diagnose
    answers:
      why:
        causes:
          - { kind: memory-leak, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, fromRevision: 41, toRevision: 40 },
              offer: { runbook: heap-dump, parameters: { label: "${run.id}" }, team: true, shipped: workload-diagnose } }
    expect: { outcome: handed-over, proposes: { runbook: heap-dump, params: { label: "${run.id}" } } }

  - name: an execution makes the shipped fix despite a team's row
    answers:
      why:
        causes:
          - { kind: memory-leak, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, fromRevision: 41, toRevision: 40 },
              offer: { runbook: heap-dump, parameters: { label: "${run.id}" }, team: true, shipped: workload-diagnose } }
    responders: [{ at: workloads.0/pods/back, by: hanako, approve: true }]
    expect: { outcome: done, ran: [workloads.0/pods/back/deployment] }

  - name: a memory request that equals the limit grows with it
    answers:
      why: { causes: [{ kind: memory-limit, related: true, fix: { action: raise-memory, namespace: shop, object: Deployment/api, container: api, before: 512Mi, after: 768Mi } }] }
      app: { desired: 2, release: { revision: 41 }, fault: { container: api, memoryLimitBytes: 536870912, memoryRequestBytes: 536870912 } }
      memory-fits: { holds: true }
    responders: [{ at: workloads.0/pods/memory, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { workloads.0/pods/memory/deployment: { memoryLimit: 768Mi, memoryRequest: 768Mi } } }
