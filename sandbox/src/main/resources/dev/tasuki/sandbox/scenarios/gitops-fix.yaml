runbook: gitops-fix
proposed-by: workload-diagnose
story:
  en: A commit has changed the selector of the API's Service, and Argo CD has synced it and a harmless one after it. No request reaches a pod.
  ja: あるコミットが API の Service のセレクターを変更し、Argo CD はそれと後続の無害なコミットを同期しました。リクエストが Pod に届きません。
configuration:
  systems:
    git:
      kind: github
      url: $GIT/api/v3
      token: $GIT_SECRET
      repositories: { deploy: { project: acme/deploy, paths: [apps] } }
kinds: [{ apiVersion: argoproj.io/v1alpha1, kind: Application }]
watch:
  api: /apis/apps/v1/namespaces/git-$ROUND/deployments/api
  service: /api/v1/namespaces/git-$ROUND/services/api
  banner: /api/v1/namespaces/git-$ROUND/configmaps/banner
  application: /apis/argoproj.io/v1alpha1/namespaces/argocd/applications/git-$ROUND
arrange:
  - commit:
      author: taro
      subject: Deploy the API
      files:
        apps/git-$ROUND/deployment.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 2
            selector: { matchLabels: { app: api } }
            template:
              metadata: { labels: { app: api } }
              spec:
                containers:
                  - name: api
                    image: registry.example/api:1.7
                    ports: [{ containerPort: 8080 }]
        apps/git-$ROUND/service.yaml: |
          apiVersion: v1
          kind: Service
          metadata:
            name: api
          spec:
            selector:
              app: api
            ports: [{ port: 8080 }]
    apply:
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { namespace: argocd, name: git-$ROUND }
      spec:
        project: default
        source: { repoURL: $GIT/acme/deploy.git, path: apps/git-$ROUND, targetRevision: main }
        destination: { server: "https://kubernetes.default.svc", namespace: git-$ROUND }
        syncPolicy: { automated: { prune: true, selfHeal: true } }
    await: vars.application.status.health.status == "Healthy"
  - commit:
      author: saburo
      subject: Rename the API's label
      files:
        apps/git-$ROUND/service.yaml: |
          apiVersion: v1
          kind: Service
          metadata:
            name: api
          spec:
            selector:
              app: api-server
            ports: [{ port: 8080 }]
    await: vars.service.spec.selector.app == "api-server"
    set: { bad: "vars.commit.substring(0, 7)" }
  - commit:
      author: taro
      subject: Announce the winter sale
      files:
        apps/git-$ROUND/banner.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: banner
          data:
            text: Winter sale
    await: has(vars.banner.data) && vars.application.status.sync.status == "Synced"
alert: { name: HighErrorRate, labels: { namespace: git-$ROUND, service: api, severity: warning } }
finding: ["${vars.bad}", saburo, Rename the API's label, api-server]
params: { steady: 5s }
kill-at: merge pull-requests
recovered:
  - vars.service.spec.selector.app == "api"
  - vars.application.status.sync.status == "Synced" && vars.application.status.sync.revision != vars.commit
  - vars.application.spec.syncPolicy.automated.selfHeal && !has(vars.application.spec.syncPolicy.automated.enabled)
  - vars.application.status.resources.exists(r, r.name == "banner")
