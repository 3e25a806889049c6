test: node-replace
given:
  target: { name: prod-a, kind: cluster, environment: production }
  params: { node: n1, patience: 5s, steady: 5s }
  answers:
    fleet:
      items:
        - { name: n1, uid: u1, ready: false }
        - { name: n2, uid: u2, ready: true }
        - { name: n3, uid: u3, ready: true }
        - { name: n4, uid: u4, ready: true }
        - { name: n5, uid: u5, ready: true }
    recovers: { name: n1, uid: u1, ready: false }
    node-not-ready/node: { ready: false }
    nodes-mostly-ready/nodes: { items: [{ ready: false }, { ready: true }] }
    object: { uid: u1, instanceId: i-1, conditions: { Ready: Unknown } }
    plan: { evictsCount: 2 }
    evict: {}
    gone: [{ items: [{ uid: u1 }] }, {}]
    placed: [{ items: [{ created: now }] }, { items: [{ created: now-1d }] }]
    drain: { evictedCount: 2 }
    before:
      items:
        - { name: n1, uid: u1, ready: false }
        - { name: n2, uid: u2, ready: true }
        - { name: n3, uid: u3, ready: true }
        - { name: n4, uid: u4, ready: true }
        - { name: n5, uid: u5, ready: true }
    settled:
      items:
        - { name: n2, uid: u2, ready: true }
        - { name: n3, uid: u3, ready: true }
        - { name: n4, uid: u4, ready: true }
        - { name: n5, uid: u5, ready: true }
        - { name: n6, uid: u6, ready: true }
  responders:
    - { at: replace, by: hanako, approve: true, after: 2m }

cases:
  - name: diagnose changes nothing and asks nobody
    mode: diagnose
    responders: []
    expect:
      outcome: done
      message: its kubelet has stopped reporting. It would evict 2 pods
      ran: []
      asked: []
      reads: [fleet, recovers, survey/object, survey/plan]

  - name: a dry run previews every change, shows the gate unasked and changes nothing
    mode: dry-run
    responders: []
    expect:
      outcome: done
      message: nothing was changed
      ran: []
      asked: []
      reads: [fleet, recovers, survey/object, survey/plan, record, before, settled]
      states: { cordon: done, drain: done, assert-3: not-run, terminate: done, settled: done }

  - name: a node that stays unhealthy is replaced after approval
    expect:
      outcome: done
      ran: [cordon, drain, terminate]
      undone: []
      asked: [replace]
      reads: [fleet, recovers, survey/object, survey/plan, record, before, settled]
      within: 10m

  - name: what autoscaling takes away meanwhile does not keep the run from its end
    answers:
      settled:
        items:
          - { name: n2, uid: u2, ready: true }
          - { name: n3, uid: u3, ready: true }
          - { name: n6, uid: u6, ready: true }
    expect: { outcome: done, within: 10m }

  - name: a node that joined while pods were evicted does not stand for the new one
    answers:
      before:
        items:
          - { name: n1, uid: u1, ready: false }
          - { name: n5, uid: u5, ready: true }
          - { name: n6, uid: u6, ready: true }
      settled:                            # long enough for `steady`; the error only ends the wait
        - items: [ { name: n6, uid: u6, ready: true } ]
        - items: [ { name: n6, uid: u6, ready: true } ]
        - items: [ { name: n6, uid: u6, ready: true } ]
        - items: [ { name: n6, uid: u6, ready: true } ]
        - { error: denied }
    responders:
      - { at: replace, by: hanako, approve: true }
      - { at: settled, by: hanako, choose: abort, reason: the group starts none }
    expect: { outcome: aborted, ran: [cordon, drain, terminate] }

  - name: a node that recovers is left alone
    params: { patience: 15s }
    answers:
      recovers: [ { ready: false }, { ready: false }, { ready: true } ]
    responders: []
    expect:
      outcome: no-action
      message: n1 is Ready again
      ran: []
      asked: []
      states: { recovers: done, replace: not-run }

  - name: a name that no node has is refused
    params: { node: n9 }
    responders: []
    expect: { outcome: refused, message: "No node of this name (n9) in prod-a", ran: [], reads: [fleet] }

  - name: too many unhealthy nodes are not a single node's fault
    answers:
      fleet:
        items:
          - { name: n1, ready: false }
          - { name: n2, ready: false }
          - { name: n3, ready: true }
    responders: []
    expect: { outcome: refused, message: More than 20 %, ran: [] }

  - name: nothing happens when a responder denies it
    responders:
      - { at: replace, by: hanako, approve: false, reason: not today }
    expect:
      outcome: denied
      message: not today
      ran: []
      undone: []
      states: { replace: denied }

  - name: a refused drain is undone from the middle
    answers:
      drain: { error: denied, message: no right to evict }
    responders:
      - { at: replace, by: hanako, approve: true }
      - { at: drain, by: taro, choose: abort, reason: not allowed to evict, after: 5m }
    expect:
      outcome: aborted
      ran: [cordon]
      undone: [cordon]
      states: { terminate: not-run }

  - name: pods that a budget keeps hold the run, and a retry drains again
    answers:
      drain:
        - { blocked: [ { namespace: shop, pod: api-1, budget: api, reason: budget } ] }
        - { evictedCount: 1 }
    responders:
      - { at: replace, by: hanako, approve: true }
      - { at: assert-3, by: hanako, choose: retry, after: 10m }
    expect:
      outcome: done
      ran: [cordon, drain, drain, terminate]

  - name: a node whose cordon nobody needed stays as it was
    answers:
      cordon: { changed: false }
      terminate: { error: denied }
    responders:
      - { at: replace, by: hanako, approve: true }
      - { at: terminate, by: hanako, choose: abort, reason: not allowed }
    expect: { outcome: aborted, ran: [cordon, drain], undone: [] }

  - name: a worker that dies after the termination terminates nothing twice
    answers:
      terminate: { crash: after, then: { instanceId: i-1, group: workers } }
    expect:
      outcome: done
      ran: [cordon, drain, terminate]
      states: { terminate: done }

  - name: a worker that dies before the termination tries it again
    answers:
      terminate: { crash: before, then: { instanceId: i-1, group: workers } }
    expect: { outcome: done, ran: [cordon, drain, terminate] }

  - name: a worker that dies while it drains drains again
    answers:
      drain: { crash: after, then: { evictedCount: 2 } }
    expect: { outcome: done, ran: [cordon, drain, terminate] }

  - name: no answer is not a denial, and approval is requested again
    responders:
      - { at: replace, silent: true }
      - { at: replace, by: hanako, choose: retry }
      - { at: replace, by: hanako, approve: true }
    expect: { outcome: done, asked: [replace, replace], ran: [cordon, drain, terminate] }

  - name: a node that recovers before approval is left alone
    answers:
      node-not-ready/node: [ { ready: false }, { ready: true } ]
    expect:
      outcome: no-action
      message: n1 is Ready again
      asked: [replace]
      ran: []

  - name: a node that recovers before anybody is asked is left alone
    answers:
      node-not-ready: { holds: false }
    responders: []
    expect: { outcome: no-action, asked: [], ran: [] }

  - name: a node that recovers while it is cordoned is uncordoned and not drained
    answers:
      node-not-ready: [ { holds: true }, { holds: true }, { holds: true }, { holds: false } ]
    expect: { outcome: no-action, ran: [cordon], undone: [cordon] }

  - name: many nodes that become unhealthy before approval hold the run
    answers: { nodes-mostly-ready/nodes: { items: [{ ready: false }, { ready: false }, { ready: true }] } }
    more-responders: [{ at: replace, by: taro, choose: abort, reason: the zone is down }]
    expect: { outcome: aborted, ran: [] }

  - name: under Auto Mode the node's own NodeClaim is deleted
    answers:
      object: { uid: u1, instanceId: i-1, labels: { eks.amazonaws.com/compute-type: auto } }
      claim: { items: [{ metadata: { name: a, uid: c1 } }, { metadata: { name: b, uid: c2 }, status: { nodeName: n1 } }] }
    responders: [{ at: other/release, by: hanako, approve: true }, { at: other/release, by: taro, approve: true }]
    expect: { outcome: done, ran: [other/release], inputs: { other/release: { name: b, uid: c2 } } }

  - name: a Fargate node is only drained
    answers: { object: { uid: u1, labels: { eks.amazonaws.com/compute-type: fargate } } }
    responders: [{ at: other/empty, by: hanako, approve: true }]
    expect: { outcome: done, ran: [other/empty/close, other/empty/evict] }

  - name: a responder replaces the machine of a hybrid node
    answers: { object: { uid: u1 } }
    responders: [{ at: other/empty, by: hanako, approve: true }, { at: other/machine, by: taro, answer: {} }]
    expect: { outcome: done, asked: [other/empty, other/machine] }

  - name: a hybrid node that cannot be drained is uncordoned
    answers: { object: { uid: u1 }, evict: { error: denied } }
    responders:
      - { at: other/empty, by: hanako, approve: true }
      - { at: other/empty/evict, by: taro, choose: abort, reason: not allowed }
    expect: { outcome: aborted, undone: [other/empty/close] }

  - name: one dead node of two is replaced
    answers: { fleet: { items: [{ name: n1, ready: false }, { name: n2, ready: true }] } }
    expect: { outcome: done, ran: [cordon, drain, terminate] }

  - name: a new node of another group does not stand for the replacement
    answers:
      object: { uid: u1, instanceId: i-1, labels: { eks.amazonaws.com/nodegroup: web } }
      settled:
        - items: [{ uid: u6, ready: true, labels: { eks.amazonaws.com/nodegroup: batch } }]
        - items: [{ uid: u6, ready: true, labels: { eks.amazonaws.com/nodegroup: batch } }]
        - items: [{ uid: u6, ready: true, labels: { eks.amazonaws.com/nodegroup: batch } }]
        - { error: denied }
    more-responders: [{ at: settled, by: hanako, choose: abort, reason: the group starts none }]
    expect: { outcome: aborted }

  - name: a new node of the same managed group ends the run
    answers:
      object: { uid: u1, instanceId: i-1, labels: { eks.amazonaws.com/nodegroup: web } }
      settled: { items: [{ uid: u6, ready: true, labels: { eks.amazonaws.com/nodegroup: web } }] }
    expect: { outcome: done, ran: [cordon, drain, terminate] }

  - name: the NodeClaim of another node is not deleted
    answers:
      object: { uid: u1, instanceId: i-1, labels: { karpenter.sh/nodepool: general } }
      claim: { items: [{ metadata: { name: a, uid: c1 }, status: { nodeName: n2 } }] }
    responders: []
    expect: { outcome: refused, ran: [], message: "No single NodeClaim" }

  - name: the alert of kube-prometheus starts it
    alert: { name: KubeNodeUnreachable, labels: { cluster: prod-a, node: n1 } }
    expect: { starts: { target: prod-a, start: execute, params: { node: n1 } } }

  - name: a kubelet that does not answer proposes it
    alert: { name: KubeletDown, labels: { cluster: prod-a, node: n1 } }
    expect: { starts: { start: propose, params: { node: n1 } } }
