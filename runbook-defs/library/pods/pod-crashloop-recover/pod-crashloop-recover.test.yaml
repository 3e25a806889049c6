test: pod-crashloop-recover
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { namespace: shop, workload: Pod/api-1, steady: 5s }
  answers:
    control: {}
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    why: { workload: Deployment/api, finding: { en: "A fix would roll back to revision 40." }, causes: [{ kind: release, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }] }
    app:
      { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m },
        fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    workload-fails/latest: { failing: 1 }
    user:
      spec:
        volumes: [{ projected: { sources: [{ configMap: { name: roots } }] } }]
        containers: [{ envFrom: [{ configMapRef: { name: api } }], env: [{ name: A }] }]
    was: { metadata: { uid: u7 }, data: { POOL: "0", DB_PASSWORD: (hidden) } }
    around/health: {}
    around/alerts: {}
    around/freeze: {}
    crashLog: { containers: [{ text: "starting\npanic: no DATABASE_URL\n" }] }
    log: {}
    manifest: { metadata: { uid: u1 } }
    events: {}
    workload-may-roll/current: { rolls: true, available: 3, kept: 3, needed: 2, release: { revision: 41 } }
    seen: { observed: true }
    ready: { done: true, available: 3 }

cases:
  - name: roles of an earlier release are named, and nothing is called fine
    answers: { why: { unread: [{ what: shop/ConfigMap, why: denied }] } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: may not read shop/ConfigMap }
  - name: the alert names a pod
    alert: { name: KubePodCrashLooping, labels: { cluster: prod-a, namespace: shop, pod: api-1 } }
    expect: { starts: { target: prod-a, start: propose, params: { workload: Pod/api-1 } } }

  - name: diagnose blames the new release
    mode: diagnose
    expect:
      outcome: done
      message: would roll back to revision 40
      ran: []

  - name: a recent release that the diagnosis does not blame is not rolled back
    mode: diagnose
    answers:
      why: { workload: Deployment/api, finding: { en: "A fix would restart" }, causes: [{ kind: crash, related: true, fix: { action: restart, namespace: shop, object: Deployment/api } }] }
    expect: { outcome: done, message: would restart, ran: [] }

  - name: a bad release is rolled back
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m,
          previousImages: ["111122223333.dkr.ecr.eu-west-1.amazonaws.com/shop/api:1.7"] },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      ecr: {}
    responders:
      - { at: back, by: hanako, approve: true }
    expect: { outcome: done, ran: [back/deployment], inputs: { back/deployment: { name: api, toRevision: 40 } } }

  - name: an undo gives a Deployment its revision from before the run
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      ready: { error: denied }
    responders:
      - { at: back, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [back/deployment]
      undone: [back/deployment]
      inputs: { back/deployment/undo/deploymentUndo: { kind: Deployment, name: api, toRevision: 41 } }

  - name: the pod that blocks a StatefulSet is deleted, and an undo brings the revision back
    answers:
      why: { workload: StatefulSet/api, causes: [{ kind: release, related: true, fix: { action: roll-back, namespace: shop, object: StatefulSet/api, toRevision: 40 } }] }
      app:
        { workload: StatefulSet/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      ready: { error: denied }
      seen: { observed: true, blocking: [{ name: api-2, uid: u2 }] }
    responders:
      - { at: back, by: hanako, approve: true }
      - { at: settle/unblock, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [back/statefulSet, settle/unblock.0/delete]
      undone: [back/statefulSet]
      inputs: { back/statefulSet/undo/statefulSetUndo: { kind: StatefulSet, name: api, toRevision: 41 } }

  - name: an undo gives a DaemonSet its revision from before the run
    answers:
      why: { workload: DaemonSet/api, causes: [{ kind: release, related: true, fix: { action: roll-back, namespace: shop, object: DaemonSet/api, toRevision: 40 } }] }
      app:
        { workload: DaemonSet/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      ready: { error: denied }
    responders:
      - { at: back, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [back/daemonSet]
      undone: [back/daemonSet]
      inputs: { back/daemonSet/undo/daemonSetUndo: { kind: DaemonSet, name: api, toRevision: 41 } }

  - name: a Deployment without a new release is restarted
    answers:
      why: { workload: Deployment/api, causes: [{ kind: crash, related: true, fix: { action: restart, namespace: shop, object: Deployment/api } }] }
      app:
        { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-3d },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    responders:
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, ran: [restart/deployment] }

  - name: a StatefulSet without a new release is restarted
    answers:
      why: { workload: StatefulSet/api, causes: [{ kind: crash, related: true, fix: { action: restart, namespace: shop, object: StatefulSet/api } }] }
      app:
        { workload: StatefulSet/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-3d },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    responders:
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, ran: [restart/statefulSet] }

  - name: a DaemonSet without a new release is restarted
    answers:
      why: { workload: DaemonSet/api, causes: [{ kind: crash, related: true, fix: { action: restart, namespace: shop, object: DaemonSet/api } }] }
      app:
        { workload: DaemonSet/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-3d },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    responders:
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, ran: [restart/daemonSet] }

  - name: a rollout that stops too many pods is refused
    answers:
      workload-may-roll/current: { rolls: true, available: 2, kept: 0, needed: 2, release: { revision: 41 } }
    responders:
      - { at: back, by: hanako, approve: true }
      - { at: back, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: the pods recover before approval
    answers:
      workload-fails/latest: [{ failing: 1 }, { failing: 0 }]
    responders:
      - { at: back, by: hanako, approve: true }
    expect: { outcome: no-action, message: "fails any more", ran: [] }

  - name: without a cause nothing is done
    answers:
      why: { workload: Deployment/api, finding: { en: No cause was found } }
    expect: { outcome: no-action, message: No cause was found, ran: [] }

  - name: lack of memory goes to its runbook
    answers:
      why: { workload: Deployment/api, finding: { en: "memory limit 256Mi" }, causes: [{ kind: memory-limit, related: true, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: Deployment/api } }] }
    expect: { outcome: handed-over, message: limit 256Mi, proposes: { runbook: workload-diagnose }, ran: [] }

  - name: a node that is down goes to its runbook
    answers:
      why: { workload: Deployment/api, finding: { en: "Node/n1 has not been Ready" }, causes: [{ kind: node-down, related: true, object: Node/n1, fix: { action: manual } }] }
    expect: { outcome: handed-over, proposes: { runbook: node-replace, params: { node: n1 } }, ran: [] }

  - name: a release by Argo CD goes to release-rollback
    answers:
      why:
        causes:
          - { kind: release, related: true, managedBy: { tool: argocd, name: shop },
              fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 },
              offer: { runbook: release-rollback, parameters: { namespace: shop, workload: Deployment/api } } }
    expect: { outcome: handed-over, proposes: { runbook: release-rollback }, ran: [] }

  - name: a release from a declared repository goes to gitops-fix
    answers:
      why:
        causes:
          - { kind: release, related: true, managedBy: { tool: flux, name: shop },
              fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }
      trace: { way: git }
    expect: { outcome: handed-over, proposes: { runbook: gitops-fix }, ran: [] }

  - name: a release that Git turns out not to fix goes to release-rollback
    answers:
      why:
        causes:
          - { kind: release, related: true, managedBy: { tool: argocd, name: shop },
              fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }
      trace: { way: pause, deployer: { kind: Application, name: shop, pauseHolds: true } }
    expect: { outcome: handed-over, proposes: { runbook: release-rollback }, ran: [] }

  - name: a team's row does not stop an execution
    answers:
      why:
        causes:
          - { kind: release, related: true, offer: { runbook: shop-rollback, team: true },
              fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: done, ran: [back/deployment] }

  - name: pods that are not Ready behind a database lock get the fix of that lock
    mode: diagnose
    answers:
      why: { causes: [{ kind: readiness-probe, related: true, fix: { action: manual } }] }
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], summary: { en: Job/backfill holds a lock. } }
    expect: { outcome: handed-over, proposes: { runbook: db-sessions-end }, ran: [] }

  - name: a missing Secret is handed over
    answers:
      why: { workload: Deployment/api, finding: { en: "Secret/db is missing" }, causes: [{ kind: config-missing, related: true, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: Secret/db, proposes: false, ran: [] }

  - name: the release of another workload is not rolled back here
    answers:
      why: { workload: Deployment/api, finding: { en: "Deployment/db crashes" }, causes: [{ kind: release, related: true, object: Deployment/db, fix: { action: roll-back, namespace: shop, object: Deployment/db, toRevision: 40 } }] }
    expect: { outcome: handed-over, message: Deployment/db, ran: [] }

  - name: a single pod is handed over
    answers:
      why: { workload: Pod/api, finding: { en: "Pod/api crashes" }, causes: [{ kind: crash, related: true, fix: { action: manual } }] }
      app:
        { workload: Pod/api, desired: 3, failing: 1, release: { revision: 0 },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    expect: { outcome: handed-over, message: "Pod/api crashes", ran: [] }

  - name: pods that admission refuses are never called no-action
    answers:
      app: { workload: Deployment/api, desired: 1 }
      why: { workload: Deployment/api, finding: { en: "violates PodSecurity" }, causes: [{ kind: pod-security, related: true, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: PodSecurity, ran: [] }

  - name: the alert names a StatefulSet
    alert: { name: KubeStatefulSetReplicasMismatch, labels: { cluster: prod-a, namespace: shop, statefulset: db } }
    expect: { starts: { start: propose, params: { workload: StatefulSet/db } } }

  - name: diagnose names the value that it would put back
    mode: diagnose
    params: { setting: api/POOL, value: "20" }
    expect: { outcome: done, message: "api/POOL, which api-1 uses, has another value", ran: [] }

  - name: a value is put back instead of a rollback, and an undo sets the one from before
    params: { setting: api/POOL, value: "20" }
    answers: { ready: { error: denied } }
    responders:
      - { at: config/put, by: hanako, approve: true }
      - { at: restart, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      ran: [config/put, restart/deployment]
      inputs: { config/put: { patch: { data: { POOL: "20" } } }, config/put/undo/setBack: { patch: { data: { POOL: "0" } } } }

  - name: a missing key is added, and the pods are restarted
    params: { setting: api/REGION, value: tokyo }
    answers:
      app: { workload: Deployment/api, failing: 1, release: { revision: 41 }, fault: { pod: api-1, status: CreateContainerConfigError } }
    responders:
      - { at: config/put, by: hanako, approve: true }
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, verified: true, ran: [config/put, restart/deployment] }

  - name: a restart whose effect cannot be measured is not verified
    params: { setting: api/REGION, value: tokyo }
    answers:
      kubernetes.recovery: { error: denied }
      app: { workload: Deployment/api, failing: 1, release: { revision: 41 }, fault: { pod: api-1, status: CreateContainerConfigError } }
    responders:
      - { at: config/put, by: hanako, approve: true }
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: a restart after which the harm remains is handed over
    params: { setting: api/REGION, value: tokyo }
    answers:
      kubernetes.recovery: { remains: true }
      app: { workload: Deployment/api, failing: 1, release: { revision: 41 }, fault: { pod: api-1, status: CreateContainerConfigError } }
    responders:
      - { at: config/put, by: hanako, approve: true }
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: handed-over, message: did not remove the harm }

  - name: a ConfigMap that the pod does not use is refused
    params: { setting: web/POOL, value: "20" }
    expect: { outcome: refused, message: "Its ConfigMaps: roots, api.", ran: [] }

  - name: a hidden value is not overwritten
    params: { setting: api/DB_PASSWORD, value: x }
    expect: { outcome: refused, message: holds a credential, ran: [] }

  - name: an immutable ConfigMap is handed over
    params: { setting: api/POOL, value: "20" }
    answers: { was: { immutable: true } }
    expect: { outcome: handed-over, message: is immutable, ran: [] }

  - name: a ConfigMap of Flux is reverted in Git
    params: { setting: api/POOL, value: "20" }
    answers: { control: { reverts: true, where: { en: "The manifest is in shop.git." } } }
    expect: { outcome: handed-over, message: shop.git, ran: [] }

  - name: an alerted pod that is gone with its workload ends the run
    answers:
      why: { finding: { en: Pod/api-1 does not exist } }
    expect: { outcome: no-action, message: does not exist, ran: [] }

  - name: an execution says so if the fault is already gone
    answers: { why: { clear: true } }
    responders: []
    expect: { outcome: no-action, message: already gone, ran: [] }

  - name: a database lock is named even where no session may be ended
    mode: diagnose
    answers:
      why: { causes: [{ kind: readiness-probe, related: true, fix: { action: manual } }] }
      sql.sessions: { database: orders, cause: locks, summary: { en: Job/backfill holds a lock. } }
    expect: { outcome: handed-over, message: holds a lock, proposes: false }
