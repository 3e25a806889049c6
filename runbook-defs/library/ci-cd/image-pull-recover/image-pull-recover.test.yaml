test: image-pull-recover
given:
  target: { name: prod-a }
  params: { namespace: shop, workload: Pod/api-2, steady: 5s }
  answers:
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
    events: { events: [{ message: "Failed to pull image: not found" }] }
    before: { containers: [{ name: api, image: "r.example/api:1.7" }] }
    ready: { done: true, available: 2 }
cases:
  - name: diagnose finds the digest that pods run under this tag
    mode: diagnose
    expect: { outcome: done, ran: [], message: "It would set r.example/api:1.7@sha256:aa" }
  - name: the Deployment is pinned
    responders: [{ at: pin, by: hanako, approve: true }]
    expect: { outcome: done, ran: [pin] }
  - name: an undo goes back to the revision before
    answers: { ready: { error: denied } }
    responders: [{ at: pin, by: hanako, approve: true }, { at: healthy/ready, by: taro, choose: undo, reason: no help }]
    expect: { undone: [pin], inputs: { pin/undo/unpin: { toRevision: 4 } } }
  - name: a refusal of the registry is handed over
    answers: { events: { events: [{ message: "Failed to pull image: 403 Forbidden" }] } }
    expect: { outcome: handed-over, ran: [], message: 403 Forbidden }
  - name: a new release goes to its rollback
    answers:
      pods: {}
      app: { workload: Deployment/api, olderReady: 2, release: { revision: 5, previous: 4 }, fault: { status: ErrImagePull } }
    expect: { outcome: handed-over, ran: [], message: new revision 5 }
  - name: another fault is not this runbook's
    answers: { app: { fault: { status: CrashLoopBackOff } } }
    expect: { outcome: no-action, ran: [] }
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
