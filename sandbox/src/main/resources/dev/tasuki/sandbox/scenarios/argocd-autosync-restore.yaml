runbook: argocd-autosync-restore
story:
  en: Last night somebody paused the shop's auto-sync and corrected a bad port in the cluster. Git still has the fault, and no release arrives.
  ja: 昨夜、ショップの自動同期が一時停止され、誤ったポートがクラスター上で修正されました。Git には誤りが残ったままで、リリースが届きません。
configuration:
  systems:
    git:
      kind: github
      url: $GIT/api/v3
      token: $GIT_SECRET
      repositories: { deploy: { project: acme/deploy, paths: [apps] } }
kinds: [{ apiVersion: argoproj.io/v1alpha1, kind: Application }]
watch:
  settings: /api/v1/namespaces/paused-$ROUND/configmaps/settings
  application: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications/paused-$ROUND
arrange:
  - commit:
      author: taro
      subject: Configure the shop
      files:
        apps/paused-$ROUND/settings.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: settings
          data:
            STORE_PORT: "7000"
    apply:
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { namespace: argocd, name: paused-$ROUND }
      spec:
        project: default
        source: { repoURL: $GIT/acme/deploy.git, path: apps/paused-$ROUND, targetRevision: main }
        destination: { server: "https://kubernetes.default.svc", namespace: paused-$ROUND }
        syncPolicy: { automated: { prune: true, selfHeal: true } }
    await: vars.application.status.sync.status == "Synced"
  - commit:
      author: saburo
      subject: Move the store to its new port
      files:
        apps/paused-$ROUND/settings.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: settings
          data:
            STORE_PORT: "7001"
    await: vars.settings.data.STORE_PORT == "7001"
  - patch: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications/paused-$ROUND
    with: { spec: { syncPolicy: { automated: { enabled: false } } } }
  - patch: /api/v1/namespaces/paused-$ROUND/configmaps/settings
    with: { data: { STORE_PORT: "7000" } }
    await: vars.application.status.sync.status == "OutOfSync"
merged-by: hanako
params:
  application: paused-$ROUND
  object: ConfigMap/settings
  fix: '${toJson({"repository": "deploy", "base": "main", "revert": vars.commit, "file": "", "field": "", "from": "", "to": ""})}'
  every: 5s
finding: [is paused, ConfigMap/settings]
kill-at: open pull-requests
recovered:
  - 'vars.application.spec.syncPolicy.automated == {"prune": true, "selfHeal": true}'
  - vars.application.status.sync.status == "Synced"
  - vars.settings.data.STORE_PORT == "7000"
