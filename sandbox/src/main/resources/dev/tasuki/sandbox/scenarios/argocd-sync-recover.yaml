runbook: argocd-sync-recover
story:
  en: A sync of the shop has waited for a hook for two hours.
  ja: ショップの同期が 2 時間フックを待ち続けています。
kinds: [{ apiVersion: argoproj.io/v1alpha1, kind: Application }]
watch:
  application: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications/hung-$ROUND
arrange:
  - apply:
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { namespace: argocd, name: hung-$ROUND }
      spec:
        source: { repoURL: "https://git.example/shop.git", path: deploy, targetRevision: main }
        syncPolicy: { automated: { selfHeal: true } }
      operation: { initiatedBy: { automated: true }, sync: { revision: 1111111 } }
      status:
        sync: { status: OutOfSync, revision: 7c0ffee }
        health: { status: Progressing }
        resources: [{ kind: Deployment, name: api, status: OutOfSync }, { kind: Job, name: migrate, hook: true, requiresPruning: true }]
        operationState: { phase: Running, startedAt: '${now - duration("2h")}', message: waiting for the hook migrate }
controllers:                              # Argo CD
  - each: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications
    when: vars.it.status.operationState.phase == "Terminating"
    status: { operationState: { phase: Failed, message: Operation terminated } }
    patch: { operation: null }
  - each: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications
    when: vars.it.operation.sync.revision == "7c0ffee"
    status:
      sync: { status: Synced }
      health: { status: Healthy }
      operationState: { phase: Succeeded, operation: "${vars.it.operation}", syncResult: { revision: 7c0ffee } }
    patch: { operation: null }
alert: { name: ArgoCdAppOutOfSync, labels: { name: hung-$ROUND } }
finding: [waiting for the hook migrate, sync it to 7c0ffee, "No longer in Git: nothing"]
outcome: unverified                       # the Application deploys nothing here
recovered: [vars.application.status.sync.status == "Synced"]
