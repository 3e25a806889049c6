test: release-rollback
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { namespace: shop, workload: Deployment/api, onlyIfStuck: true, steady: 5s }
  answers:
    sql.sessions: {}
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    why: { workload: Deployment/api, causes: [{ kind: release, related: true, fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }] }
    app:
      { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m },
        fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    application:
      { status: { operationState: { phase: Succeeded },
        history: [{ id: 0, revision: a, deployedAt: "2026-01-05T08:40:00Z" },
        { id: 1, revision: b, deployedAt: "2026-01-05T08:41:00Z" },
        { id: 2, revision: b, deployedAt: "2026-01-05T08:42:00Z" }] } }
    trace: { way: pause, nearest: { kind: Application, namespace: argocd, name: shop, pauseHolds: true, goodSync: 0 } }
    pause: { revision: b }
    argocd.pause-status: { state: "on" }
    release-still-out/latest: { release: { previous: 40 } }
    crashLog: { containers: [{ text: "starting\npanic: no DATABASE_URL\n" }] }
    log: {}
    manifest: { metadata: { uid: u1 } }
    events: {}
    workload-may-roll/current: { rolls: true, available: 3, kept: 3, needed: 2, release: { revision: 41 } }
    seen: { observed: true }
    ready: { done: true, available: 3 }

cases:
  - name: the alert names a StatefulSet
    alert: { name: KubeStatefulSetUpdateNotRolledOut, labels: { cluster: prod-a, namespace: shop, statefulset: db } }
    expect: { starts: { target: prod-a, start: propose, params: { workload: StatefulSet/db } } }

  - name: diagnose names the revision to go back to
    mode: diagnose
    expect: { outcome: done, message: "would roll back to 40", ran: [] }

  - name: Argo CD goes back past a repeated sync, and the burn rate falls
    params: { burnRate: "slo:burn_rate" }
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, managedBy: { tool: argocd, name: shop },
          release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      prometheus.query: [{ found: true, value: 14 }, { found: true, value: 0.2 }]
    responders:
      - { at: argo/both, by: hanako, approve: true }
    expect:
      outcome: done
      ran: [argo/pause, argo/back]
      inputs: { argo/back: { application: shop, id: 0 } }
      states: { burn/low: done }

  - name: an undo deploys the release again before it resumes auto-sync
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, managedBy: { tool: argocd, name: shop },
          release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      ready: { error: denied }
    responders:
      - { at: argo/both, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, undone: [argo/back, argo/pause], inputs: { argo/back/undo/forward: { id: 2 } } }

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

  - name: a rollback of Argo CD is not rolled back
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, managedBy: { tool: argocd, name: shop },
          release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      history/application:
        { status: { operationState: { phase: Succeeded },
          history: [{ id: 0, revision: a, deployedAt: "2026-01-05T08:40:00Z" },
          { id: 1, revision: b, deployedAt: "2026-01-05T08:41:00Z" },
          { id: 2, revision: a, deployedAt: "2026-01-05T08:42:00Z" }] } }
    expect: { outcome: refused, message: "It is not clear", ran: [] }

  - name: a sync made before approval is not overwritten
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, managedBy: { tool: argocd, name: shop },
          release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      history/application:
        { status: { operationState: { phase: Succeeded },
          history: [{ id: 0, revision: a, deployedAt: "2026-01-05T08:40:00Z" },
          { id: 1, revision: b, deployedAt: "2026-01-05T08:41:00Z" },
          { id: 2, revision: b, deployedAt: "2026-01-05T08:42:00Z" }] } }
      argocd-unchanged/latest/application:
        { status: { operationState: { phase: Succeeded },
          history: [{ id: 0, revision: a, deployedAt: "2026-01-05T08:40:00Z" },
          { id: 1, revision: b, deployedAt: "2026-01-05T08:41:00Z" },
          { id: 2, revision: b, deployedAt: "2026-01-05T08:42:00Z" },
          { id: 3, revision: c, deployedAt: "2026-01-05T08:43:00Z" }] } }
    responders:
      - { at: argo/both, by: hanako, approve: true }
      - { at: argo/both, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: a fix deployed before approval is not overwritten
    answers:
      workload-may-roll/current: { rolls: true, release: { revision: 42 } }
    responders:
      - { at: back, by: hanako, approve: true }
      - { at: back, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: a changed schema forbids the rollback
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m,
          forwardOnly: true }, fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    expect: { outcome: refused, message: "database schema", ran: [] }

  - name: a deleted image forbids the rollback
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-20m,
          previousImages: ["111122223333.dkr.ecr.eu-west-1.amazonaws.com/shop/api:1.7@sha256:2c26"] },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      ecr: { error: not-found }
    expect: { outcome: refused, message: "no longer in ECR", ran: [] }

  - name: someone rolls back before approval
    answers:
      release-still-out/latest: [{ release: { previous: 40 } }, { release: { previous: 0 } }]
    responders:
      - { at: back, by: hanako, approve: true }
    expect: { outcome: no-action, message: "rolled back already", ran: [] }

  - name: the rollout was only slow
    answers:
      app: { done: true }
    expect: { outcome: no-action, message: "after all", ran: [] }

  - name: a release by Flux is handed over
    answers:
      app:
        { workload: Deployment/api, desired: 3, failing: 1, managedBy: { tool: flux, name: shop },
          release: { revision: 41, previous: 40, at: now-20m },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
      trace: { way: manual, note: { en: Kustomization flux-system/shop would revert a change of Deployment/api. } }
    expect: { outcome: handed-over, message: "Kustomization flux-system/shop would revert", ran: [] }

  - name: a HelmRelease without drift detection keeps a rollback
    answers:
      app: { workload: Deployment/api, desired: 3, managedBy: { tool: flux, name: shop }, release: { revision: 41, previous: 40, at: now-20m } }
      trace: { way: direct, note: { en: The next release by HelmRelease shop/shop sets it again. } }
    responders:
      - { at: back, by: hanako, approve: true }
    expect: { outcome: done, message: "The next release by HelmRelease", ran: [back/deployment] }

  - name: a declared repository is fixed in Git
    answers:
      app: { workload: Deployment/api, desired: 3, managedBy: { tool: argocd, name: shop }, release: { revision: 41, previous: 40, at: now-20m } }
      trace: { way: git, nearest: { pauseHolds: true, goodSync: 0 } }
    expect: { outcome: handed-over, states: { inGit: done }, ran: [] }

  - name: an urgent fix does not wait for Git, and goes back to before the faulty sync, not the latest
    params: { urgent: true }
    answers:
      app: { workload: Deployment/api, desired: 3, managedBy: { tool: argocd, name: shop }, release: { revision: 41, previous: 40, at: now-20m } }
      application:
        { status: { history: [{ id: 0, revision: good, deployedAt: "2026-01-05T08:40:00Z" }, { id: 1, revision: bad, deployedAt: "2026-01-05T08:41:00Z" },
          { id: 2, revision: harmless, deployedAt: "2026-01-05T08:42:00Z" }] } }
      trace: { way: git, nearest: { namespace: argocd, pauseHolds: true, goodSync: 0, laterSyncs: [7d1f3e2] }, fix: { repository: deploy, base: main } }
    responders:
      - { at: argo/both, by: hanako, approve: true }
    expect: { outcome: done, message: "Auto-sync is paused until", inputs: { argo/back: { id: 0 } }, states: { argo/ends/restore: done } }

  - name: a pause that would not hold is handed over before any approval
    answers:
      app: { workload: Deployment/api, desired: 3, managedBy: { tool: argocd, name: shop }, release: { revision: 41, previous: 40, at: now-20m } }
      trace: { way: manual, note: { en: ApplicationSet argocd/shops would switch it on again. }, nearest: { goodSync: 0 } }
    expect: { outcome: handed-over, message: "ApplicationSet argocd/shops", asked: [], ran: [] }

  - name: an old release is not suspected
    answers:
      why: { workload: Deployment/api, causes: [{ kind: crash, related: true, fix: { action: restart, namespace: shop, object: Deployment/api } }] }
      app:
        { workload: Deployment/api, desired: 3, failing: 1, release: { revision: 41, previous: 40, at: now-3d },
          fault: { pod: api-1, status: CrashLoopBackOff, exitCode: 1 } }
    expect: { outcome: handed-over, message: "too long ago", ran: [] }

  - name: a burn rate that Prometheus does not have is handed over
    params: { burnRate: "slo:burn_rate" }
    answers: { prometheus.query: { found: false } }
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: NOT checked, ran: [back/deployment], undone: [] }

  - name: an alert of Argo CD names the Application
    alert: { name: ArgoCdAppUnhealthy, labels: { cluster: prod-a, name: web } }
    expect: { starts: { start: propose, params: { workload: Application/web } } }

  - name: a sync that is in progress is not disturbed
    answers:
      app: { workload: Deployment/api, managedBy: { tool: argocd, name: shop } }
      application: { status: { operationState: { phase: Running }, history: [{ id: 0, deployedAt: "2026-01-05T08:40:00Z" }] } }
    expect: { outcome: refused, ran: [], message: "still syncing shop" }

  - name: an error budget that burns suspects a release that has rolled out, too
    alert: { name: ErrorBudgetBurn, labels: { cluster: prod-a, namespace: shop, deployment: api } }
    expect: { starts: { start: propose, params: { workload: Deployment/api, onlyIfStuck: false } } }

  - name: without a namespace that of the workload is taken
    params: { namespace: "", workload: Application/web }
    answers:
      app: { namespace: blog, workload: Deployment/web, release: { revision: 41, previous: 40, at: now-20m } }
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, inputs: { back/deployment: { namespace: blog, name: web } } }

  - name: a rollback whose effect cannot be measured is not verified
    params: { namespace: "", workload: Application/web }
    answers:
      kubernetes.recovery: { error: denied }
      app: { namespace: blog, workload: Deployment/web, release: { revision: 41, previous: 40, at: now-20m } }
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: a rollback after which the harm remains is handed over
    params: { namespace: "", workload: Application/web }
    answers:
      kubernetes.recovery: { remains: true }
      app: { namespace: blog, workload: Deployment/web, release: { revision: 41, previous: 40, at: now-20m } }
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm }

  - name: a release is not blamed for being recent
    mode: diagnose
    answers:
      why: { workload: Deployment/api }
    expect: { outcome: handed-over, message: No evidence ties, ran: [] }

  - name: a first revision without pods gets its cause, not a refusal
    mode: diagnose
    answers:
      app: { workload: Deployment/api, desired: 1, release: { revision: 1 } }
      why: { workload: Deployment/api, finding: { en: "ResourceQuota/budget refuses" }, causes: [{ kind: quota, related: true, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: ResourceQuota/budget, ran: [] }

  - name: a later release rolls out while the approval is open
    params: { onlyIfStuck: false }
    answers:
      release-still-out/latest: [{ release: { previous: 40 } }, { workload: Deployment/api, done: true, release: { previous: 41, at: now+1m } }]
    responders:
      - { at: back, by: hanako, approve: true, after: 5m }
    expect: { outcome: no-action, message: A later release of Deployment/api, ran: [] }

  - name: an execution says so if the fault is already gone
    answers: { why: { clear: true }, app: { done: true } }
    responders: []
    expect: { outcome: no-action, message: already gone, ran: [] }

  - name: a database lock behind the failure gets its fix
    mode: diagnose
    answers:
      why: { causes: [{ kind: readiness-probe, related: true, fix: { action: manual } }] }
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], summary: { en: Job/backfill holds a lock. } }
    expect: { outcome: handed-over, message: holds a lock, proposes: { runbook: db-sessions-end } }

  - name: a database lock is named even where no session may be ended
    mode: diagnose
    answers:
      why: { causes: [{ kind: readiness-probe, related: true, fix: { action: manual } }] }
      sql.sessions: { database: orders, cause: locks, summary: { en: Job/backfill holds a lock. } }
    expect: { outcome: handed-over, message: holds a lock, proposes: false }

  - name: a rollout that is stuck for another cause gets the fix of that cause
    mode: diagnose
    answers:
      why: { causes: [{ kind: node-down, related: true, object: Node/n1, fix: { action: manual } }] }
    expect: { outcome: handed-over, proposes: { runbook: node-replace, params: { node: n1 } } }

  - name: a responder may roll back a release in which the diagnosis sees no fault
    params: { onlyIfStuck: false }
    answers: { why: { clear: true } }
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: done, ran: [back/deployment] }

  - name: an alert does not roll back a release if the diagnosis names another cause
    requester: "alert:main"
    answers:
      why: { causes: [{ kind: node-down, related: true, confirmed: true, object: Node/n1, fix: { action: manual } }] }
    expect: { outcome: handed-over, ran: [], proposes: { runbook: node-replace, params: { node: n1 } } }

  - name: an alert rolls back the release that the diagnosis names
    requester: "alert:main"
    responders: [{ at: back, by: hanako, approve: true }]
    expect: { outcome: done, ran: [back/deployment] }
