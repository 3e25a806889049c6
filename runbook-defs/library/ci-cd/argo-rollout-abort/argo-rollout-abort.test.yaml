test: argo-rollout-abort
given:
  params: { namespace: shop, rollout: api, steady: 5s }
  answers:
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    rollout:
      metadata: { uid: u1 }
      spec: { replicas: 4, template: { spec: { containers: [{ image: "api:1.8" }] } } }
      status: { currentPodHash: new, stableRS: old, updatedReplicas: 1 }
    canary-still-out/latest: { status: { currentPodHash: new, stableRS: old } }
    stable: { items: [{ owner: Rollout/api, readyReplicas: 3 }, { owner: Rollout/web, readyReplicas: 9 }] }
    before: {}
    serves: { items: [{ owner: Rollout/api, replicas: 4, readyReplicas: 4 }] }
    seen: { status: { abort: true, abortedAt: "2026-01-05T09:01:00Z" } }
  responders: [{ at: abort, by: hanako, approve: true }, { at: abort, by: taro, approve: true }]
cases:
  - name: diagnose counts the pods of both versions
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "1 pod of the new version (api:1.8), and 3 Ready pods" }
  - name: the update is aborted
    expect: { outcome: done, verified: true, ran: [abort], states: { track: done }, inputs: { abort: { uid: u1, subresource: status, patch: { status: { abort: true } } } } }

  - name: an abort whose effect cannot be measured is not verified
    answers:
      kubernetes.recovery: { error: denied }
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: an abort after which the harm remains is handed over
    answers:
      kubernetes.recovery: { remains: true }
    expect: { outcome: handed-over, message: did not remove the harm }
  - name: a stable version that lacks pods holds the run, and an undo resumes the update
    answers: { serves: { items: [{ owner: Rollout/api, replicas: 4, readyReplicas: 3 }] }, inForce: { status: { abort: true } } }
    params: { steady: 1m }
    more-responders: [{ at: serves, by: taro, choose: undo, reason: the stable one is worse }]
    expect: { outcome: failed, inputs: { abort/undo/resume: { patch: { status: { abort: false } } } } }
  - name: a newer version is not aborted instead of the one that the approvers saw
    answers: { canary-still-out/latest: { status: { currentPodHash: fix, stableRS: old } } }
    more-responders: [{ at: abort, by: taro, choose: abort, reason: a fix is out }]
    expect: { outcome: aborted, ran: [] }
  - name: an analysis aborts it before approval
    answers:
      canary-still-out/latest:
        - { status: { currentPodHash: new, stableRS: old } }
        - { status: { currentPodHash: new, stableRS: old, abort: true } }
    expect: { outcome: no-action, ran: [], message: meanwhile }
  - name: an update that is aborted needs nothing
    answers: { rollout: { status: { abort: true } } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: a promoted update is handed over
    answers: { rollout: { status: { currentPodHash: new, stableRS: new } } }
    responders: []
    expect: { outcome: handed-over, ran: [] }
