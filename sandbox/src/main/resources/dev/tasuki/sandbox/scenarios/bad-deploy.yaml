runbook: release-rollback
story:
  en: Argo CD has deployed version 1.8 of the API, and the rollout is stuck.
  ja: Argo CD が API 1.8 をデプロイしましたが、ロールアウトが進みません。
kinds: [{ apiVersion: argoproj.io/v1alpha1, kind: Application }]
watch:
  api: /apis/apps/v1/namespaces/release-$ROUND/deployments/api
  pods: /api/v1/namespaces/release-$ROUND/pods
  application: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications/shop-$ROUND
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: release-$ROUND, name: api, labels: { argocd.argoproj.io/instance: shop-$ROUND } }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api }, annotations: { tasuki.dev/crashes: never } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.api.status.readyReplicas == 2
    set: { released: now }
  - patch: /apis/apps/v1/namespaces/release-$ROUND/deployments/api
    with:
      spec:
        template:
          metadata: { annotations: { tasuki.dev/crashes: always } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.8" }] }
  - await: vars.pods.items.exists(p, p.status.containerStatuses[0].restartCount > 0)
  - apply:
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { namespace: argocd, name: shop-$ROUND }
      spec:
        source: { repoURL: "https://git.example/shop.git", path: deploy, targetRevision: main }
        syncPolicy: { automated: { selfHeal: true } }
      status:
        sync: { revision: 9be41aa07d3c5f1e8b2a64c09d7e3f5a1b8c2d46 }
        history:
          - id: 11
            revision: 4f2d1c0b9e8a7d6c5f4e3a2b1c0d9e8f7a6b5c4d
            deployedAt: ${now - duration("72h")}
            source: { repoURL: "https://git.example/shop.git", path: deploy, targetRevision: main }
          - id: 12
            revision: 9be41aa07d3c5f1e8b2a64c09d7e3f5a1b8c2d46
            deployStartedAt: ${vars.released}
            deployedAt: ${now}
            source: { repoURL: "https://git.example/shop.git", path: deploy, targetRevision: main }
controllers:                              # Argo CD
  - each: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications
    when: vars.it.operation.sync.revision == "4f2d1c0b9e8a7d6c5f4e3a2b1c0d9e8f7a6b5c4d"
    patch:
      operation: null
      status:
        sync: { revision: 4f2d1c0b9e8a7d6c5f4e3a2b1c0d9e8f7a6b5c4d }
        operationState: { phase: Succeeded, operation: "${vars.it.operation}", syncResult: { revision: 4f2d1c0b9e8a7d6c5f4e3a2b1c0d9e8f7a6b5c4d } }
    then:
      - patch: /apis/apps/v1/namespaces/release-$ROUND/deployments/api
        with:
          spec:
            template:
              metadata: { annotations: { tasuki.dev/crashes: never } }
              spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
alert:
  name: KubeDeploymentRolloutStuck
  labels: { namespace: release-$ROUND, deployment: api, severity: warning }
finding: [CrashLoopBackOff, 9be41aa, roll back to 11 from 12]
params: { steady: 5s }
kill-at: patch applications
recovered:
  - vars.application.spec.syncPolicy.automated.enabled == false
  - vars.api.spec.template.spec.containers[0].image.endsWith(":1.7")
  - size(vars.pods.items) == 2 && vars.pods.items.all(p, p.status.containerStatuses[0].ready)
undo:
  at: patch applications
  restores:
    - vars.application.spec
    - vars.api.spec
