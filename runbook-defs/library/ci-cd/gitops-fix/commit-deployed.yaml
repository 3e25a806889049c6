block: commit-deployed
title: Wait until the commit is deployed
summary: >-
  An Application without auto-sync is synced by argocd-sync-recover, which asks for an approval of what that overwrites.
parameters:
  kind: { type: string, description: "Application, Kustomization or HelmRelease" }
  namespace: { type: string, description: Its namespace }
  name: { type: string, description: Its name }
  byItself: { type: bool, description: It deploys a new commit without being asked to }
  repository: { type: string, description: The repository in tasuki.yml }
  base: { type: string, description: The branch that is deployed }
  commit: { type: string, description: The hash of the commit }
steps:
  - id: manual
    when: '!params.byItself && params.kind == "Application"'
    steps:
      - id: fetched
        title: Argo CD has fetched the commit
        action: gitops.status
        with: { kind: Application, namespace: "${params.namespace}", name: "${params.name}",
                repository: "${params.repository}", base: "${params.base}", commit: "${params.commit}" }
        until: result.seen
        status: ${result.summary.en}
        every: 5s
        within: 10m
      - id: sync
        title: Sync the Application
        when: "!steps.fetched.deployed"
        run: argocd-sync-recover
        with: { namespace: "${params.namespace}", application: "${params.name}" }
  - id: deployed
    title: ${params.kind} ${params.name} has deployed the commit
    action: gitops.status
    with: { kind: "${params.kind}", namespace: "${params.namespace}", name: "${params.name}",
            repository: "${params.repository}", base: "${params.base}", commit: "${params.commit}" }
    until: result.deployed
    status: ${result.summary.en}
    every: 5s
    within: 20m
