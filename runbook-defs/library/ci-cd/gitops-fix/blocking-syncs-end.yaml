block: blocking-syncs-end
title: Terminate the syncs that keep a commit from being deployed
summary: >-
  Argo CD starts no sync while another one is running, and a sync that waits for a bad release may never end. This
  terminates only the given syncs. It first lets the commit arrive, so that the next sync has it.
parameters:
  syncs: { type: list, of: string, max: 6, description: "The syncs, as gitops.status lists them" }
  kind: { type: string, description: "Application, Kustomization or HelmRelease" }
  namespace: { type: string, description: Its namespace }
  name: { type: string, description: Its name }
  repository: { type: string, description: The repository in tasuki.yml }
  base: { type: string, description: The branch that is deployed }
  commit: { type: string, description: The hash of the commit }
  below: { type: string, default: "", description: "If that is a parent, the namespace and name of the Application that the commit is meant for" }
  object: { type: string, default: "", description: The object that the commit fixes }
steps:
  - id: fetch
    title: Have the new commit fetched
    action: gitops.refresh
    with: { kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}" }
    on-failure: continue
  - id: each
    foreach: { in: params.syncs, as: sync, max: 6 }
    steps:
      - id: turn
        title: Wait until only this sync is in the way
        action: gitops.status
        with: { kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}", repository: "${params.repository}",
                base: "${params.base}", commit: "${params.commit}", below: "${params.below}", object: "${params.object}" }
        until: sync in result.due || !(sync in result.blocking)
        status: ${result.summary.en}
        every: 5s
        within: 4m
        on-timeout: continue
      - id: terminate
        title: Terminate the sync that blocks the commit
        when: sync in steps.turn.blocking
        action: argocd.terminate
        with: { namespace: '${sync.split("/")[0]}', application: '${sync.split("/")[1]}', only: "${sync}" }
        undo: { none: The next sync takes its place. }
