test: node-retire
given:
  target: { name: prod-a }
  params: { node: i-1, steady: 5s }
  answers:
    node-still-there/nodes: { items: [{ instanceId: i-1 }] }
    nodes-mostly-ready/nodes: {}
    found: { items: [{ name: n1, instanceId: i-1 }] }
    object: { uid: u1, instanceId: i-1, conditions: { DiskPressure: "True" } }
    plan: { evictsCount: 4 }
    group:
      autoScalingGroups:
        - { autoScalingGroupName: others, maxSize: 9 }
        - { autoScalingGroupName: workers, desiredCapacity: 5, maxSize: 6, instances: [{ instanceId: i-1 }] }
    group-same-size/latest: { autoScalingGroups: [{ desiredCapacity: 5 }] }
    evict: {}
    joined: { items: [{ ready: true, created: now }] }
    settled: { items: [{ ready: true, created: now }] }
    gone: {}
    placed: {}
  responders: [{ at: retire, by: hanako, approve: true }]
cases:
  - name: diagnose says what the node reports and changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, message: "n1 (in an Auto Scaling group): it is short of disk space", ran: [], asked: [] }
  - name: the new node comes first, and the group ends at its old size
    expect:
      outcome: done
      ran: [ahead.0/grow, drain/close, drain/evict, terminate]
      inputs:
        ahead.0/grow: { params: { autoScalingGroupName: workers, desiredCapacity: 6 } }
        terminate: { node: n1, decrement: true }
  - name: a group that autoscaling has grown meanwhile is not shrunk
    answers: { group-same-size/latest: { autoScalingGroups: [{ desiredCapacity: 8 }] } }
    more-responders: [{ at: ahead.0/grow, by: taro, choose: abort, reason: the guard holds the run }]
    expect: { outcome: aborted, ran: [] }
  - name: a group that has grown while the run was held is not shrunk by a retry
    answers:
      group-same-size/latest: [{ autoScalingGroups: [{ desiredCapacity: 5 }] }, { autoScalingGroups: [{ desiredCapacity: 10 }] }]
      grow: [{ error: denied }, {}]
    more-responders:
      - { at: ahead.0/grow, by: taro, choose: retry, after: 20m }
      - { at: ahead.0/grow, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }
  - name: the size of a managed group is left to EKS
    answers:
      object: { instanceId: i-1, labels: { eks.amazonaws.com/nodegroup: a } }
      settled: { items: [{ ready: true, created: now, labels: { eks.amazonaws.com/nodegroup: a } }] }
    expect: { outcome: done, ran: [drain/close, drain/evict, terminate], inputs: { terminate: { decrement: false } } }
  - name: a blocked drain that is aborted uncordons the node
    params: { surge: false }
    answers: { evict: { blocked: [{ pod: db-0 }] } }
    more-responders: [{ at: drain/assert-1, by: taro, choose: abort, reason: the budget is right }]
    expect: { outcome: aborted, ran: [drain/close, drain/evict], undone: [drain/close] }
  - name: nothing is retired while many nodes are unhealthy
    answers: { nodes-mostly-ready/nodes: { items: [{}, {}, { ready: true }] } }
    more-responders: [{ at: retire, by: taro, choose: abort, reason: the zone is down }]
    expect: { outcome: aborted, ran: [] }
  - name: a node that goes before approval needs nothing
    answers: { node-still-there/nodes: [{ items: [{ instanceId: i-1 }] }, {}] }
    expect: { outcome: no-action, message: is gone, ran: [] }
  - name: an instance outside the cluster is left alone
    params: { node: i-2 }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: Karpenter retires its own node
    answers:
      object: { instanceId: i-1, labels: { karpenter.sh/nodepool: general } }
      claim: { items: [{ metadata: { name: a, uid: c1 }, status: { nodeName: n1 } }] }
    responders: [{ at: other/release, by: hanako, approve: true }, { at: other/release, by: taro, approve: true }]
    expect: { outcome: done, ran: [other/release] }
  - name: a new node of Karpenter that fails within the steady time is noticed
    params: { steady: 1m }
    answers:
      object: { uid: u1, instanceId: i-1, labels: { karpenter.sh/nodepool: general } }
      claim: { items: [{ metadata: { name: a, uid: c1 }, status: { nodeName: n1 } }] }
      gone:
        - items: [{ uid: u2, created: now, ready: true, labels: { karpenter.sh/nodepool: general } }]
        - items: [{ uid: u2, created: now, ready: false, labels: { karpenter.sh/nodepool: general } }]
        - { error: denied }
    responders:
      - { at: other/release, by: hanako, approve: true }
      - { at: other/release, by: taro, approve: true }
      - { at: other/gone, by: taro, choose: abort, reason: the new node fails }
    expect: { outcome: aborted }
  - name: a hybrid node is uncordoned if the run is aborted
    answers: { object: {}, gone: { error: denied } }
    responders:
      - { at: other/empty, by: hanako, approve: true }
      - { at: other/machine, by: taro, answer: {} }
      - { at: other/gone, by: taro, choose: abort, reason: cannot be verified }
    expect: { outcome: aborted, undone: [other/empty/close] }
  - name: an alert of node-exporter proposes it
    alert: { name: NodeFilesystemAlmostOutOfSpace, labels: { cluster: prod-a, instance: n1 } }
    expect: { starts: { start: propose, params: { node: n1 } } }
  - name: a scheduled retirement proposes it
    alert: { source: health, name: AWS_EC2_INSTANCE_RETIREMENT_SCHEDULED, account: "123456789012", labels: { entity: i-1 } }
    expect: { starts: { start: propose, params: { node: i-1 } } }
  - name: a node that flaps proposes it
    alert: { name: KubeNodeReadinessFlapping, labels: { cluster: prod-a, node: n1 } }
    expect: { starts: { start: propose, params: { node: n1 } } }
  - name: a Spot interruption proposes a drain at once
    alert: { source: eventbridge, name: EC2 Spot Instance Interruption Warning, account: "123456789012", detail: { instance-id: i-1 } }
    expect: { starts: { start: propose, params: { node: i-1, surge: false } } }
  - name: the node stays while its logs are not saved
    params: { logBucket: evidence }
    answers: { logs: { ok: false, message: no agent } }
    responders: [{ at: saved, by: taro, choose: abort, reason: the logs are needed }]
    expect: { outcome: aborted, ran: [logs], asked: [], inputs: { logs: { node: n1, bucket: evidence } } }
