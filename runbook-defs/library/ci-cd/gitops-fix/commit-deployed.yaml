block: commit-deployed
title: Wait until the commit is deployed
summary: >-
  An Application without auto-sync is synced by argocd-sync-recover, which asks for an approval of what that overwrites.
  If a running sync without the commit blocks it for more than a minute, it asks whether to terminate that sync.
parameters:
  kind: { type: string, description: "Application, Kustomization or HelmRelease" }
  namespace: { type: string, description: Its namespace }
  name: { type: string, description: Its name }
  byItself: { type: bool, description: It deploys a new commit without being asked to }
  repository: { type: string, description: The repository in tasuki.yml }
  base: { type: string, description: The branch that is deployed }
  commit: { type: string, description: The hash of the commit }
  below: { type: string, default: "", description: "If that is a parent, the namespace and name of the Application that the commit is meant for" }
  object: { type: string, default: "", description: The object that the commit fixes }
steps:
  - set: { manual: '!params.byItself && params.kind == "Application"' }
  - id: fetched
    title: ${params.kind} ${params.name} has fetched the commit
    action: gitops.status
    with: { kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}", repository: "${params.repository}",
            base: "${params.base}", commit: "${params.commit}", below: "${params.below}", object: "${params.object}" }
    until: >-
      result.deployed || result.stuck || result.busySeconds > 0
      || vars.manual && result.seen && size(result.due) == 0
    status: ${result.summary.en}
    every: 5s
    within: 20m
  - id: blocked
    title: A running sync blocks the commit
    when: steps.fetched.stuck
    gate:
      ask: Terminate the running sync that blocks the commit? ${steps.fetched.summary.en}
      on-denied: continue
    run: blocking-syncs-end
    with: { syncs: "${steps.fetched.blocking}",
            kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}", repository: "${params.repository}",
            base: "${params.base}", commit: "${params.commit}", below: "${params.below}", object: "${params.object}" }
  - id: idle
    title: Wait until no other sync is running
    when: vars.manual && steps.fetched.stuck
    action: gitops.status
    with: { kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}", repository: "${params.repository}",
            base: "${params.base}", commit: "${params.commit}", below: "${params.below}", object: "${params.object}" }
    until: size(result.due) == 0
    status: ${result.summary.en}
    every: 5s
    within: 20m
  - id: sync
    title: Sync the Application
    when: vars.manual && !steps.fetched.deployed
    run: argocd-sync-recover
    with: { namespace: "${params.namespace}", application: "${params.name}" }
  - id: deployed
    title: ${params.kind} ${params.name} has deployed the commit
    action: gitops.status
    with: { kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}", repository: "${params.repository}",
            base: "${params.base}", commit: "${params.commit}", below: "${params.below}", object: "${params.object}" }
    until: result.deployed
    status: ${result.summary.en}
    every: 5s
    within: ${duration(string(steps.fetched.busySeconds) + "s") + duration("20m")}
