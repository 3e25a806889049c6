test: argo-rollout-abort
given:
  params: { namespace: shop, rollout: api, steady: 5s }
  answers:
    rollout:
      metadata: { uid: u1 }
      spec: { replicas: 4, template: { spec: { containers: [{ image: "api:1.8" }] } } }
      status: { currentPodHash: new, stableRS: old, updatedReplicas: 1 }
    canary-still-out/latest: { status: { currentPodHash: new, stableRS: old } }
    stable: { items: [{ owner: Rollout/api, readyReplicas: 3 }, { owner: Rollout/web, readyReplicas: 9 }] }
    before: {}
    serves: { items: [{ owner: Rollout/api, replicas: 4, readyReplicas: 4 }] }
    seen: { status: { abort: true, abortedAt: "2026-01-05T09:01:00Z" } }
  people: [{ at: abort, by: hanako, approve: true }, { at: abort, by: taro, approve: true }]
cases:
  - name: diagnose counts the pods of both versions
    mode: diagnose
    people: []
    expect: { outcome: done, ran: [], message: "1 pod of the new version (api:1.8), and 3 Ready pods" }
  - name: the update is aborted
    expect: { outcome: done, ran: [abort], inputs: { abort: { uid: u1, subresource: status, patch: { status: { abort: true } } } } }
  - name: a stable version that lacks pods holds the run, and an undo resumes the update
    answers: { serves: { items: [{ owner: Rollout/api, replicas: 4, readyReplicas: 3 }] } }
    params: { steady: 1m }
    more-people: [{ at: serves, by: taro, choose: undo, reason: the stable one is worse }]
    expect: { outcome: failed, inputs: { abort/undo/resume: { patch: { status: { abort: false } } } } }
  - name: a newer version is not aborted in place of the one that people saw
    answers: { canary-still-out/latest: { status: { currentPodHash: fix, stableRS: old } } }
    more-people: [{ at: abort, by: taro, choose: abort, reason: a fix is out }]
    expect: { outcome: aborted, ran: [] }
  - name: an analysis aborts it while people think
    answers:
      canary-still-out/latest:
        - { status: { currentPodHash: new, stableRS: old } }
        - { status: { currentPodHash: new, stableRS: old, abort: true } }
    expect: { outcome: no-action, ran: [], message: meanwhile }
  - name: an update that is aborted needs nothing
    answers: { rollout: { status: { abort: true } } }
    people: []
    expect: { outcome: no-action, ran: [] }
  - name: a promoted update is left to a person
    answers: { rollout: { status: { currentPodHash: new, stableRS: new } } }
    people: []
    expect: { outcome: handed-over, ran: [] }
