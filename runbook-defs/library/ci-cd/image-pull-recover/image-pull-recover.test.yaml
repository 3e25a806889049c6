test: image-pull-recover
given:
  target: { name: prod-a }
  params: { namespace: shop, workload: Pod/api-2, steady: 5s }
  answers:
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    kubernetes.workload:
      { workload: Deployment/api, failing: 1, rolls: true, release: { revision: 4 },
        fault: { pod: api-2, container: api, status: ImagePullBackOff } }
    pods:
      items:
        - { metadata: { name: api-2 }, spec: { containers: [{ name: api, image: "r.example/api:1.7" }] } }
        - metadata: { name: api-1 }
          spec: { containers: [{ name: api, image: "r.example/api:1.7" }] }
          status: { containerStatuses: [{ name: api, ready: true, imageID: "r.example/api@sha256:aa" }] }
        - metadata: { name: api-0 }
          spec: { containers: [{ name: api, image: "r.example/api:1.6" }] }
          status: { containerStatuses: [{ name: api, ready: true, imageID: "r.example/api@sha256:bb" }] }
    why: { workload: Deployment/api, causes: [{ kind: image-missing, related: true, reason: still-running, object: Deployment/api, workload: Deployment/api, fix: { action: manual } }] }
    before: { containers: [{ name: api, image: "r.example/api:1.7" }] }
    ready: { done: true, available: 2 }
cases:
  - name: diagnose finds the digest that pods run under this tag
    mode: diagnose
    expect: { outcome: done, ran: [], message: "It would set r.example/api:1.7@sha256:aa" }
  - name: the Deployment is pinned
    responders: [{ at: pin, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, ran: [pin] }

  - name: a pinned image whose effect cannot be measured is not verified
    answers:
      kubernetes.recovery: { error: denied }
    responders: [{ at: pin, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: a pinned image after which the harm remains is handed over
    answers:
      kubernetes.recovery: { remains: true }
    responders: [{ at: pin, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm }
  - name: the last serving pod is not stopped without downtime
    answers: { workload-may-roll/current: { rolls: true, available: 1, kept: 0, needed: 1, release: { revision: 4 } } }
    responders: [{ at: pin, by: hanako, approve: true }, { at: pin, by: taro, choose: abort, reason: it must serve }]
    expect: { outcome: aborted, ran: [] }
  - name: with downtime the last serving pod is replaced
    params: { downtime: true }
    answers: { workload-may-roll/current: { rolls: true, available: 1, kept: 0, needed: 1, release: { revision: 4 } } }
    responders: [{ at: pin, by: hanako, approve: true }]
    expect: { outcome: done, ran: [pin] }
  - name: an undo goes back to the revision before
    answers: { ready: { error: denied } }
    responders: [{ at: pin, by: hanako, approve: true }, { at: healthy/ready, by: taro, choose: undo, reason: no help }]
    expect: { undone: [pin], inputs: { pin/undo/unpin: { toRevision: 4 } } }
  - name: a refusal of the registry is handed over
    answers:
      why: { workload: Deployment/api, finding: { en: "403 Forbidden" }, causes: [{ kind: image-denied, related: true, workload: Deployment/api, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: 403 Forbidden, ran: [] }
  - name: a new release goes to its rollback
    answers:
      why: { workload: Deployment/api, finding: { en: "The new revision 5" }, causes: [{ kind: image-missing, related: true, workload: Deployment/api, fix: { action: roll-back, namespace: shop, object: Deployment/api } }] }
      pods: {}
      app: { workload: Deployment/api, olderReady: 2, release: { revision: 5, previous: 4 }, fault: { status: ErrImagePull } }
    expect: { outcome: handed-over, ran: [], proposes: { runbook: workload-diagnose } }
  - name: another cause is handed over
    answers:
      why: { workload: Deployment/api, finding: { en: "It crashes" }, causes: [{ kind: crash, related: true, workload: Deployment/api, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: crashes, ran: [] }
  - name: the image is pushed before approval
    answers: { workload-fails/latest: [{ failing: 1 }, {}] }
    responders: [{ at: pin, by: hanako, approve: true }]
    expect: { outcome: no-action, ran: [] }
  - name: a release of someone else is not overwritten
    answers: { workload-may-roll/current: { release: { revision: 5 } } }
    responders: [{ at: pin, by: hanako, approve: true }, { at: pin, by: taro, choose: abort, reason: deployed anew }]
    expect: { outcome: aborted, ran: [] }
  - name: a container that waits for its image proposes it
    alert: { name: KubeContainerWaiting, labels: { cluster: prod-a, namespace: shop, pod: api-2, reason: ImagePullBackOff } }
    expect: { starts: { params: { workload: Pod/api-2 } } }
  - name: an alerted pod that is gone with its workload ends the run
    answers:
      why: { finding: { en: Pod/api-1 does not exist } }
    expect: { outcome: no-action, message: does not exist, ran: [] }
  - name: a release from a declared repository goes to gitops-fix
    answers:
      kubernetes.workload:
        { workload: Deployment/api, failing: 1, managedBy: { tool: argocd, name: shop }, fault: { pod: api-2, container: api, status: ImagePullBackOff } }
      why: { workload: Deployment/api, causes: [{ kind: image-missing, related: true, workload: Deployment/api, managedBy: { tool: argocd },
             fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 3 } }] }
      trace: { way: git }
    expect: { outcome: handed-over, proposes: { runbook: gitops-fix }, ran: [] }

  - name: a release that Git turns out not to fix goes to release-rollback
    answers:
      kubernetes.workload:
        { workload: Deployment/api, failing: 1, managedBy: { tool: argocd, name: shop }, fault: { pod: api-2, container: api, status: ImagePullBackOff } }
      why: { workload: Deployment/api, causes: [{ kind: image-missing, related: true, workload: Deployment/api, managedBy: { tool: argocd },
             fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 3 } }] }
      trace: { way: pause, deployer: { kind: Application, name: shop, pauseHolds: true } }
    expect: { outcome: handed-over, proposes: { runbook: release-rollback }, ran: [] }

  - name: an execution says so if the fault is already gone
    answers: { why: { clear: true } }
    responders: []
    expect: { outcome: no-action, message: already gone, ran: [] }
