test: cluster-capacity-restore
given:
  answers:
    control: {}
    kubernetes.capacity:
      { causes: [pool-limit, pods-wait], complete: true, waiting: 4,
        fix: { action: raise-pool-limit, name: general, resource: cpu, before: "100", after: "150" } }
    after: { complete: true, fix: { action: manual } }
    group: { nodegroup: { scalingConfig: { minSize: 1, desiredSize: 4, maxSize: 4 } } }
    resize: { update: { id: u1 } }
    updated/update: { update: { status: Successful } }
  responders: [ { at: raise, by: hanako, approve: true }, { at: raise, by: taro, approve: true } ]
cases:
  - name: diagnose names the new limit
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: raise the cpu limit of general from 100 to 150 }
  - name: a limit that Argo CD would set back is left to Git
    answers: { control: { reverts: true, where: { en: The manifest is in nodes.git. } } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: nodes.git }
  - name: the limit of a NodePool is raised
    expect: { outcome: done, ran: [limit], inputs: { limit: { patch: { spec: { limits: { cpu: "150" } } } } } }
  - name: if as many pods wait as before, an undo sets the limit back
    answers: { after: { complete: true, waiting: 4, fix: { action: manual } } }
    more-responders: [ { at: after, by: taro, choose: undo, reason: no help } ]
    expect: { outcome: failed, inputs: { limit/undo/lower: { patch: { spec: { limits: { cpu: "100" } } } } } }
  - name: pods that still wait are reported
    answers: { after: { complete: true, waiting: 1, fix: { action: manual } } }
    expect: { outcome: handed-over, ran: [limit], message: not enough }
  - name: a limit that somebody raised during the approval is left alone
    answers: { cluster-lacks-nodes/latest: [ { fix: { action: raise-pool-limit, before: "100" } }, { fix: { action: manual } } ] }
    expect: { outcome: no-action, ran: [] }
  - name: under the Cluster Autoscaler only the maximum changes
    answers:
      kubernetes.capacity: { fix: { action: raise-group-maximum, name: workers, before: "4", after: "6" } }
    responders: [ { at: raise, by: hanako, approve: true } ]
    expect: { outcome: done, inputs: { resize: { params: { scalingConfig: { maxSize: 6 } } } } }
  - name: without an autoscaler nodes are added
    answers:
      kubernetes.capacity: { fix: { action: add-nodes, name: workers, before: "4", after: "5" } }
    responders: [ { at: raise, by: hanako, approve: true } ]
    expect: { outcome: done, inputs: { resize: { params: { scalingConfig: { maxSize: 5, desiredSize: 5 } } } } }
  - name: a group that EKS has already made larger is not shrunk
    answers:
      kubernetes.capacity: { fix: { action: add-nodes, name: workers, before: "2", after: "3" } }
    responders: []
    expect: { outcome: refused, ran: [], message: It may be growing already }
  - name: a launch that fails is handed over
    answers: { why: { causes: [launch-fails], finding: { en: EC2 gives Karpenter no instances. }, fix: { action: manual } } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: no instances }
  - name: an autoscaler that is down goes to the diagnosis of its pod
    answers:
      why: { causes: [autoscaler-down], fix: { action: diagnose-pod, namespace: kube-system, name: karpenter-6d9f-x2x4z } }
      ofPod: { causes: [{ kind: node-down, related: true, object: Node/n1, fix: { action: manual } }] }
    responders: []
    expect: { outcome: handed-over, proposes: { runbook: node-replace }, ran: [] }
  - name: a role that may not diagnose the pod still gets the finding
    answers:
      why: { finding: { en: Karpenter is down. }, fix: { action: diagnose-pod, namespace: kube-system, name: karpenter-6d9f-x2x4z } }
      ofPod: { error: denied }
    responders: []
    expect: { outcome: handed-over, message: Karpenter is down., ran: [] }
  - name: an alert of Karpenter gives its NodePool
    alert: { name: KarpenterNodepoolNearCapacity, labels: { cluster: prod-a, namespace: kube-system, job: karpenter, nodepool: general } }
    expect: { starts: { start: propose, params: { pool: general } } }
  - name: an alert of the Cluster Autoscaler gives its group
    alert: { name: ClusterAutoscalerNodeGroupAtCapacity, labels: { cluster: prod-a, node_group: eks-workers-2ec6 } }
    expect: { starts: { params: { pool: eks-workers-2ec6 } } }
  - name: overcommit names nothing but the cluster
    alert: { name: KubeMemoryOvercommit, labels: { cluster: prod-a } }
    expect: { starts: { target: prod-a } }
