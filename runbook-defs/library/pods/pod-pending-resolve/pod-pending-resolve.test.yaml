test: pod-pending-resolve
given:
  target: { name: prod-a, eks: shop }
  params: { namespace: shop }
  answers:
    control: {}
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    why:
      causes:
        - { kind: quota, related: true, object: ResourceQuota/compute, limits: [{ resource: pods, limit: "3", needed: "6" }],
            fix: { action: raise-quota, namespace: shop, object: ResourceQuota/compute } }
    diagnosis: {}
    pods: {}
    events: {}
    scalers: { items: [{ name: api, limited: true, minReplicas: 2, maxReplicas: 5, currentReplicas: 5 }] }
    before: {}
    placed: { items: [{ created: now, nodeName: n1 }] }
cases:
  - name: diagnose names the limits that nobody has raised since
    mode: diagnose
    expect: { outcome: done, ran: [], message: "would raise pods 3 → 6." }
  - name: a quota is raised by the given percentage
    params: { percent: 10 }
    answers:
      scalers: {}
      diagnosis: { causes: [{ kind: quota, object: ResourceQuota/compute, limits: [{ resource: pods, limit: "3", needed: "6" }] }] }
    responders: [{ at: limits, by: hanako, approve: true }, { at: limits, by: taro, approve: true }]
    expect: { outcome: done, inputs: { limits.0/raise: { patch: { spec: { hard: { pods: "4" } } } } } }
  - name: a quota is raised, and an undo sets it back
    answers: { placed: { error: denied } }
    responders:
      - { at: limits, by: hanako, approve: true }
      - { at: limits, by: taro, approve: true }
      - { at: placed, by: taro, choose: undo, reason: no help }
    expect:
      undone: [limits.0/raise]
      inputs:
        limits.0/raise: { patch: { spec: { hard: { pods: "5" } } } }
        limits.0/raise/undo/lower: { patch: { spec: { hard: { pods: "3" } } } }
  - name: a node group grows no further than its maximum
    params: { namespace: shop, nodegroup: web }
    answers:
      why: { causes: [{ kind: no-room, related: true, fix: { action: manual } }] }
      pods: { items: [{ name: api-1, phase: Pending }] }
      events: { events: [{ about: Pod shop/api-1, reason: FailedScheduling, message: "0/6 nodes are available: 6 Insufficient cpu." }] }
      group: { nodegroup: { scalingConfig: { minSize: 1, desiredSize: 6, maxSize: 8 } } }
      grow: { update: { id: u1 } }
      update: { update: { status: Successful } }
    responders: [{ at: nodes/grow, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, ran: [nodes/grow], inputs: { nodes/grow: { params: { scalingConfig: { desiredSize: 8 } } } } }

  - name: a larger node group whose effect cannot be measured is not verified
    params: { namespace: shop, nodegroup: web }
    answers:
      kubernetes.recovery: { error: denied }
      why: { causes: [{ kind: no-room, related: true, fix: { action: manual } }] }
      pods: { items: [{ name: api-1, phase: Pending }] }
      events: { events: [{ about: Pod shop/api-1, reason: FailedScheduling, message: "0/6 nodes are available: 6 Insufficient cpu." }] }
      group: { nodegroup: { scalingConfig: { minSize: 1, desiredSize: 6, maxSize: 8 } } }
      grow: { update: { id: u1 } }
      update: { update: { status: Successful } }
    responders: [{ at: nodes/grow, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: a larger node group after which the harm remains is handed over
    params: { namespace: shop, nodegroup: web }
    answers:
      kubernetes.recovery: { remains: true }
      why: { causes: [{ kind: no-room, related: true, fix: { action: manual } }] }
      pods: { items: [{ name: api-1, phase: Pending }] }
      events: { events: [{ about: Pod shop/api-1, reason: FailedScheduling, message: "0/6 nodes are available: 6 Insufficient cpu." }] }
      group: { nodegroup: { scalingConfig: { minSize: 1, desiredSize: 6, maxSize: 8 } } }
      grow: { update: { id: u1 } }
      update: { update: { status: Successful } }
    responders: [{ at: nodes/grow, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm }
  - name: a taint is handed over
    params: { namespace: shop, nodegroup: web }
    answers:
      why: { finding: { en: "untolerated taint" }, causes: [{ kind: node-tainted, related: true, fix: { action: manual } }] }
      pods: { items: [{ name: api-1, phase: Pending }] }
      events: { events: [{ about: Pod shop/api-1, reason: FailedScheduling, message: 6 had untolerated taint. preemption no }] }
    expect: { outcome: handed-over, ran: [], message: untolerated taint }
  - name: an autoscaler is raised, and an undo sets it back
    answers: { why: { causes: [{ kind: autoscaler-at-maximum, related: true, object: HorizontalPodAutoscaler/api, fix: { action: set-field, after: "8", namespace: shop, object: HorizontalPodAutoscaler/api } }] }, placed: { error: denied } }
    responders: [{ at: widen, by: hanako, approve: true }, { at: placed, by: taro, choose: undo, reason: the database suffers }]
    expect: { undone: [widen], inputs: { widen: { patch: { spec: { maxReplicas: 8 } } } } }
  - name: an autoscaler that KEDA would reset is handed over with the place to edit
    answers:
      why: { causes: [{ kind: autoscaler-at-maximum, related: true, object: HorizontalPodAutoscaler/api, fix: { action: set-field, after: "8", namespace: shop, object: HorizontalPodAutoscaler/api } }] }
      control: { reverts: true, where: { en: "Change it in ScaledObject shop/api." } }
    expect: { outcome: handed-over, ran: [], message: ScaledObject shop/api }
  - name: where nothing waits nothing is done
    answers: { why: {} }
    expect: { outcome: no-action, ran: [] }
  - name: the load falls before approval
    answers:
      why: { causes: [{ kind: autoscaler-at-maximum, related: true, object: HorizontalPodAutoscaler/api, fix: { action: set-field, after: "8", namespace: shop, object: HorizontalPodAutoscaler/api } }] }
      pending-still/latest/scalers: [{ items: [{ limited: true, maxReplicas: 5, currentReplicas: 5 }] }, {}]
    responders: [{ at: widen, by: hanako, approve: true }]
    expect: { outcome: no-action, ran: [], message: waits any more }
  - name: a quota that cannot be read again is not taken to have room
    answers: { scalers: {}, diagnosis: { unread: [{ what: shop/ResourceQuota, why: denied }] } }
    responders: [{ at: limits, by: hanako, approve: true }, { at: limits, by: taro, approve: true }]
    expect: { outcome: done, ran: [limits.0/raise] }
  - name: a quota that Git deploys goes to gitops-fix
    mode: diagnose
    answers:
      why:
        causes:
          - { kind: quota, related: true, object: ResourceQuota/compute, limits: [{ resource: pods, limit: "3", needed: "6" }],
              managedBy: { tool: flux }, fix: { action: raise-quota, namespace: shop, object: ResourceQuota/compute } }
    expect: { outcome: handed-over, proposes: { runbook: gitops-fix }, ran: [] }
  - name: an alert names its autoscaler
    alert: { name: KubeHpaMaxedOut, labels: { cluster: prod-a, namespace: shop, horizontalpodautoscaler: api } }
    expect: { starts: { params: { autoscaler: api } } }
  - name: nodes are not added for a request that none could meet
    answers:
      why: { finding: { en: "more than any node has" }, causes: [{ kind: request-too-large, related: true, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: any node has, ran: [] }
  - name: a full cluster needs a node group
    answers:
      why: { causes: [{ kind: no-room, related: true, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: nodegroup, ran: [] }
  - name: an alert names its pod
    alert: { name: KubePodNotReady, labels: { cluster: prod-a, namespace: shop, pod: api-1 } }
    expect: { starts: { params: { workload: Pod/api-1 } } }

  - name: an execution says so if the fault is already gone
    answers: { why: { clear: true } }
    responders: []
    expect: { outcome: no-action, message: already gone, ran: [] }
