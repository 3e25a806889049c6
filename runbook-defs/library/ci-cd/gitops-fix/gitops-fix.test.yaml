test: gitops-fix
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { namespace: shop, workload: Deployment/api, steady: 5s }
  answers:
    workload-has-cause/latest: { causes: [{ kind: release, related: true }] }
    memory-fits/nodes: { items: [{ ready: true, allocatableMemoryBytes: 8589934592 }] }
    why:
      causes:
        - { kind: release, related: true, object: Deployment/api, managedBy: { tool: argocd, name: shop },
            fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }
    trace:
      { way: git, origin: { en: Commit 286a068 changed the image. }, deployer: { kind: Application, namespace: argocd, name: shop, syncsByItself: true },
        nearest: { kind: Application, namespace: argocd, name: shop, syncsByItself: true },
        fix: { repository: deploy, base: main, revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b, subject: Restore the image,
               at: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b, splices: [{ file: api.yaml, start: 120, end: 125, word: 1.4.1 }] } }
    before: { release: { revision: 41 } }
    commit: { subject: Revert "Tune the api" }
    request: { url: "https://git.example.com/acme/deploy/pull/12" }
    git.pull-request: { state: ready }
    merge: { commit: 5be3d10c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b }
    refresh: {}
    gitops.status: { seen: true, deployed: true }
    after: { observed: true, release: { revision: 42 } }
    seen: { observed: true }
    ready: { done: true, available: 3 }
    again: {}
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    people.notify: {}
    git.close-pull-request: {}
    git.delete-branch: {}
  responders:
    - { at: fix, by: hanako, approve: true }

cases:
  - name: diagnose opens no pull request
    mode: diagnose
    responders: []
    expect: { outcome: done, message: "by a pull request to main of deploy", ran: [] }

  - name: one approval merges the smallest edit, and the run ends when the harm is gone
    expect:
      outcome: done
      message: "merged and synced"
      asked: [fix]
      ran: [commit, request, merge, refresh]
      inputs: { trace: { cause: release }, commit: { subject: Restore the image }, refresh: { kind: Application, name: shop } }

  - name: the pull request says that the release had worked, and quotes its log
    answers:
      why:
        causes:
          - { kind: release, related: true, object: Deployment/api, managedBy: { tool: argocd, name: shop },
              summary: { en: Deployment/api crashes since its release. },
              basis: { en: The release had worked for 40 minutes. },
              evidence: [{ en: Commit 286a068 changed the image. },
                         { en: 'Its log ends with "fatal: the mail vendor has closed our contract, stopping".' }],
              fix: { action: roll-back, namespace: shop, object: Deployment/api, toRevision: 40 } }
    expect:
      outcome: done
      inputs:
        request:
          body: |-
            Deployment/api in shop on prod-a, run gitops-fix:prod-a:test.
            Deployment/api crashes since its release.
            The release had worked for 40 minutes.
            Its log ends with "fatal: the mail vendor has closed our contract, stopping".
            Commit 286a068 changed the image.

  - name: a required review is waited for, and the owner is told
    params: { steady: 1m }
    answers:
      soon: { state: waiting, summary: { en: The pull request waits for approving reviews. } }
      reviewed: [{ state: waiting }, { state: waiting }, { state: ready }]
    expect: { outcome: done, asked: [fix], ran: [commit, request, tell, merge, refresh] }

  - name: a denial closes the pull request and deletes the branch
    responders:
      - { at: fix, by: hanako, approve: false, reason: we roll forward }
    expect: { outcome: denied, ran: [commit, request], undone: [request, commit] }

  - name: a conflict is handed over, and nothing is merged
    answers:
      git.pull-request: { state: stuck, summary: { en: "A later change conflicts with the fix at api.yaml:12." } }
    expect: { outcome: handed-over, message: "api.yaml:12", ran: [commit, request] }

  - name: Git was corrected while the approval was open
    answers:
      git.pull-request: { state: needless, summary: { en: The branch main has this fix already. } }
    expect: { outcome: refused, message: Nothing was merged, undone: [request, commit] }

  - name: a doubt is handed over before anything is pushed
    answers:
      trace: { way: manual, note: { en: "The value stands in more than one place: a.yaml:3, b.yaml:7." } }
    responders: []
    expect: { outcome: handed-over, message: "a.yaml:3, b.yaml:7", ran: [] }

  - name: a cause that no controller deploys is left to workload-diagnose
    answers:
      why: { causes: [{ kind: release, related: true, object: Deployment/api, fix: { action: roll-back, namespace: shop, object: Deployment/api } }] }
    responders: []
    expect: { outcome: handed-over, message: No cause was found that a commit would fix, proposes: { runbook: workload-diagnose }, ran: [] }

  - name: a suggested value is confirmed, and pods that still have the old one are restarted
    answers:
      why:
        causes:
          - { kind: dependency, related: true, object: ConfigMap/api, managedBy: { tool: flux, name: shop },
              fix: { action: set-field, namespace: shop, object: ConfigMap/api, field: /data/PORT, after: '"7000"', thenRestart: Deployment/api } }
      trace:
        { way: git, deployer: { kind: Kustomization, namespace: flux-system, name: shop, syncsByItself: true },
        nearest: { kind: Kustomization, namespace: flux-system, name: shop, syncsByItself: true },
          fix: { repository: deploy, base: main, file: api.yaml, field: ConfigMap/api data.PORT, from: "7001", to: "7000" } }
      after: { observed: true, release: { revision: 41 } }
      kubernetes.restart: {}
    responders:
      - { at: form, by: taro, answer: { value: "7002" } }
      - { at: fix, by: hanako, approve: true }
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, ran: [commit, request, merge, refresh, restart/deployment], inputs: { commit: { from: "7001", to: "7002" } } }

  - name: a harm that remains is not called fixed
    answers:
      kubernetes.recovery: { remains: true, summary: { en: The error rate is still 40 %. } }
    expect: { outcome: handed-over, message: did not remove the harm }

  - name: a cause that is gone by the time of the approval closes the pull request
    answers:
      workload-has-cause/latest: [{ causes: [{ kind: release, related: true }] }, { causes: [{ kind: release, related: true }] }, {}]
    expect: { outcome: no-action, ran: [commit, request], undone: [request, commit] }

  - name: a limit that fits no node is not merged, and an abort takes the pull request back
    answers:
      why:
        causes:
          - { kind: memory-limit, related: true, object: Deployment/api, managedBy: { tool: argocd, name: shop },
              fix: { action: raise-memory, namespace: shop, object: Deployment/api, container: api, after: 768Mi } }
      memory-fits/nodes: { items: [{ ready: true, allocatableMemoryBytes: 536870912 }] }
    responders:
      - { at: fix, by: hanako, approve: true }
      - { at: fix, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [commit, request], undone: [request, commit] }

  - name: the pods of a DaemonSet are restarted for a reverted setting
    answers:
      why:
        causes:
          - { kind: config-changed, related: true, object: ConfigMap/api, managedBy: { tool: flux, name: shop },
              fix: { action: set-field, namespace: shop, object: ConfigMap/api, field: /data/PORT, thenRestart: DaemonSet/api } }
      after: { observed: true, release: { revision: 41 } }
      kubernetes.restart: {}
    more-responders:
      - { at: restart, by: hanako, approve: true }
    expect: { outcome: done, ran: [commit, request, merge, refresh, restart/daemonSet] }

  - name: the pods of a StatefulSet are restarted for a reverted setting
    answers:
      why:
        causes:
          - { kind: config-changed, related: true, object: ConfigMap/api, managedBy: { tool: flux, name: shop },
              fix: { action: set-field, namespace: shop, object: ConfigMap/api, field: /data/PORT, thenRestart: StatefulSet/api } }
      after: { observed: true, release: { revision: 41 } }
      kubernetes.restart: {}
      seen: { observed: true, blocking: [{ name: api-2, uid: u2 }] }
    more-responders:
      - { at: restart, by: hanako, approve: true }
      - { at: settle/unblock, by: hanako, approve: true }
    expect: { outcome: done, ran: [commit, request, merge, refresh, restart/statefulSet, settle/unblock.0/delete] }

  - name: an earlier image that is gone from ECR is not reverted to
    answers:
      before: { release: { previousImages: ["111122223333.dkr.ecr.eu-west-1.amazonaws.com/shop/api:1.7"] } }
      ecr: { error: not-found }
    responders: []
    expect: { outcome: refused, message: no longer in ECR, ran: [] }

  - name: the approval of the merge covers the sync that is running at that time
    answers:
      running: { blocking: [argocd/shop/old] }
      turn: { seen: true, blocking: [argocd/shop/old], due: [argocd/shop/old] }
      fetch: {}
      argocd.terminate: {}
    expect:
      outcome: done
      asked: [fix]
      ran: [commit, request, merge, unblock/fetch, unblock/each.0/terminate, refresh]
      inputs: { unblock/each.0/terminate: { namespace: argocd, application: shop, only: argocd/shop/old } }

  - name: a sync that began later is terminated only after an approval of its own
    answers:
      running: { blocking: [argocd/shop/old] }
      turn: { seen: true, blocking: [argocd/shop/new], due: [argocd/shop/new] }
      fetched: { seen: true, stuck: true, blocking: [argocd/shop/new], due: [argocd/shop/new] }
      fetch: {}
      argocd.terminate: {}
    more-responders:
      - { at: synced/blocked, by: hanako, approve: true }
    expect:
      outcome: done
      asked: [fix, synced/blocked]
      ran: [commit, request, merge, unblock/fetch, refresh, synced/blocked/fetch, synced/blocked/each.0/terminate]

  - name: a sync that may not be terminated is waited for
    answers:
      trace:
        { way: git, deployer: { kind: Application, namespace: argocd, name: shop },
        nearest: { kind: Application, namespace: argocd, name: shop }, fix: { repository: deploy, base: main, revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b } }
      fetched: { seen: true, stuck: true, blocking: [argocd/shop/new], due: [argocd/shop/new] }
      fetch: {}
      argocd.terminate: {}
      app: { status: { sync: { status: Synced } } }
    more-responders:
      - { at: synced/blocked, by: hanako, approve: false, reason: it migrates the database }
    expect: { outcome: done, ran: [commit, request, merge, refresh], states: { synced/idle: done } }

  - name: an Application without auto-sync is synced after an approval of its own
    answers:
      trace:
        { way: git, deployer: { kind: Application, namespace: argocd, name: shop },
        nearest: { kind: Application, namespace: argocd, name: shop }, fix: { repository: deploy, base: main, revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b } }
      fetched: { seen: true }
      app: { status: { sync: { status: OutOfSync, revision: 5be3d10 } } }
      synced/sync/before: {}
      synced/sync/healthy: { status: { sync: { status: Synced }, health: { status: Healthy } } }
    more-responders:
      - { at: synced/sync/mend, by: hanako, approve: true }
    expect: { outcome: done, inputs: { synced/sync/sync: { application: shop, revision: 5be3d10 } } }

  - name: an edit of a ConfigMap is reverted although the cluster does not know the earlier value
    answers:
      why:
        causes:
          - { kind: config-changed, related: true, namespace: shop, object: ConfigMap/edge, workload: Deployment/edge,
              managedBy: { tool: argocd, name: shop }, fix: { action: manual } }
    expect:
      outcome: done
      ran: [commit, request, merge, refresh]
      inputs: { trace: { namespace: shop, object: ConfigMap/edge, action: set-field, field: /data }, after: { of: Deployment/edge } }

  - name: an execution says so if the fault is already gone
    answers: { why: { clear: true } }
    responders: []
    expect: { outcome: no-action, message: already gone, ran: [] }

  - name: the whole commit is reverted if that is asked for
    params: { wholeCommit: true }
    expect:
      outcome: done
      inputs: { commit: { revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b, splices: [], subject: "" } }

  - name: a fix in a parent is followed until the cluster has it
    answers:
      trace:
        { way: git, deployer: { kind: Application, namespace: argocd, name: root, syncsByItself: true },
          nearest: { kind: Application, namespace: argocd, name: shop, syncsByItself: true },
          fix: { repository: deploy, base: main, revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b } }
      refreshChild: {}
      arrived: [{ arrived: false }, { arrived: true }]
    expect:
      outcome: done
      ran: [commit, request, merge, refresh, refreshChild]
      inputs: { merge: { name: shop }, refresh: { name: root }, refreshChild: { name: shop } }

  - name: a fix in the file of a generator waits for the ApplicationSet to find it
    answers:
      trace:
        { way: git, deployer: { kind: ApplicationSet, namespace: argocd, name: shops, syncsByItself: true },
          nearest: { kind: Application, namespace: argocd, name: shop, syncsByItself: true },
          fix: { repository: deploy, base: main, revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b } }
      refreshChild: {}
      arrived: { arrived: true }
    expect: { outcome: done, ran: [commit, request, merge, refreshChild] }

  - name: a child without auto-sync is synced after an approval of its own
    answers:
      trace:
        { way: git, deployer: { kind: Application, namespace: argocd, name: root, syncsByItself: true },
          nearest: { kind: Application, namespace: argocd, name: shop },
          fix: { repository: deploy, base: main, revert: 286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b } }
      refreshChild: {}
      app: { status: { sync: { status: OutOfSync, revision: 5be3d10 } } }
      syncChild/before: {}
      syncChild/healthy: { status: { sync: { status: Synced }, health: { status: Healthy } } }
      arrived: { arrived: true }
    more-responders:
      - { at: syncChild/mend, by: hanako, approve: true }
    expect: { outcome: done, inputs: { syncChild/sync: { application: shop } } }
