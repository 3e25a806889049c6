test: argocd-sync-recover
given:
  target: { name: prod-a }
  params: { application: shop }
  answers:
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    app:
      status:
        sync: { status: OutOfSync, revision: 9be41aa }
        operationState: { phase: Running, startedAt: "2026-01-05T07:00:00Z", message: waiting for a hook }
        resources: [{ kind: Deployment, name: api, status: OutOfSync }, { kind: PersistentVolumeClaim, name: old, requiresPruning: true },
                    { kind: Job, name: migrate, hook: true, requiresPruning: true }]
    before: {}
    stopped: { status: { operationState: { phase: Failed } } }
    healthy:
      spec: { destination: { server: "https://kubernetes.default.svc", namespace: shop } }
      status: { sync: { status: Synced }, health: { status: Healthy } }
cases:
  - name: diagnose names what a sync would overwrite
    mode: diagnose
    expect: { outcome: done, ran: [], message: "on purpose: Deployment/api. No longer in Git: PersistentVolumeClaim/old." }
  - name: a sync that hangs is broken off, and the revision that was shown is synced
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: done, ran: [stop, sync], inputs: { sync: { revision: 9be41aa, prune: false } } }
  - name: a claim is never pruned
    params: { application: shop, prune: true }
    expect: { outcome: refused, ran: [], message: PersistentVolumeClaim/old }
  - name: a release that was rolled back is not brought back
    answers: { app: { spec: { syncPolicy: { automated: { enabled: false } } }, status: { sync: { status: OutOfSync, revision: 9be41aa } } } }
    expect: { outcome: refused, ran: [], message: was paused }
  - name: a pause by Tasuki is left to the runbook that ends it
    answers:
      app:
        metadata: { annotations: { tasuki.dev/autosync-paused-by: "release-rollback:prod-a:1 first" } }
        spec: { syncPolicy: { automated: { enabled: false } } }
        status: { sync: { status: OutOfSync, revision: 9be41aa } }
    expect: { outcome: handed-over, ran: [], message: Tasuki has paused }
  - name: diagnose finds a repo server that does not answer
    mode: diagnose
    answers: { app: { status: { conditions: [{ type: ComparisonError, message: "rpc error: code = Unavailable" }] } } }
    expect: { outcome: done, ran: [], message: restart argocd-repo-server }
  - name: the repo server is restarted, and an abort has nothing to revert
    answers:
      app: { status: { conditions: [{ type: ComparisonError, message: "rpc error: code = Unavailable" }] } }
      healthy: { error: denied }
    responders: [{ at: repo, by: hanako, approve: true }, { at: healthy, by: taro, choose: abort, reason: no help }]
    expect: { outcome: aborted, ran: [repo], undone: [] }
  - name: the repo server of a management cluster is not looked for in the target
    answers: { app: { cluster: management, status: { conditions: [{ type: ComparisonError, message: "rpc error: code = Unavailable" }] } } }
    expect: { outcome: handed-over, ran: [], message: on the management cluster management }
  - name: a sync by a management cluster is verified in the target
    answers:
      healthy: { cluster: management, spec: { destination: { name: prod-a, namespace: shop } },
                 status: { sync: { status: Synced }, health: { status: Healthy } } }
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: done, verified: true }
  - name: credentials are handed over
    answers: { app: { status: { conditions: [{ type: ComparisonError, message: authentication required }] } } }
    expect: { outcome: handed-over, ran: [], message: authentication required }
  - name: a young sync is left alone
    params: { application: shop, patience: 3h }
    expect: { outcome: no-action, ran: [] }
  - name: it syncs before approval
    answers: { argocd-sync-behind/latest/app: [{}, { status: { sync: { status: Synced } } }] }
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: no-action, ran: [], message: in sync again }
  - name: an alert names the Application
    alert: { name: ArgoCdAppSyncFailed, labels: { cluster: prod-a, name: shop } }
    expect: { starts: { params: { application: shop } } }
  - name: a sync is verified in the namespace that it deploys to, and not by an alert about all Applications
    reason: ArgoCdAppOutOfSync
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, message: "was OutOfSync, and is Synced. The error rate has gone",
              inputs: { harm/measure: { namespace: shop, alert: "" } } }
  - name: a sync after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a sync whose effect cannot be measured is not verified
    answers: { kubernetes.recovery: { error: denied } }
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }
  - name: a sync to another cluster is not verified by a namespace of this one
    answers:
      healthy: { spec: { destination: { name: prod-b, namespace: shop } }, status: { sync: { status: Synced }, health: { status: Healthy } } }
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, states: { harm: skipped }, message: check its workloads yourself }
  - name: a sync that leaves a difference is not verified
    answers:
      healthy: { spec: { destination: { name: in-cluster, namespace: shop } }, status: { sync: { status: OutOfSync }, health: { status: Healthy } } }
    responders: [{ at: mend, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: prune=true }
  - name: a restart of the repo server is verified by a comparison that succeeds
    answers: { app: { status: { conditions: [{ type: ComparisonError, message: "rpc error: code = Unavailable" }] } } }
    responders: [{ at: repo, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, ran: [repo], message: "was Unknown, and is Synced." }
