runbook: pod-crashloop-recover
story:
  en: Version 1.8 of the API was just deployed, and crashes at its start.
  ja: デプロイしたばかりの API 1.8 が、起動直後にクラッシュします。
watch:
  api: /apis/apps/v1/namespaces/crash-$ROUND/deployments/api
  pods: /api/v1/namespaces/crash-$ROUND/pods
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: crash-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api }, annotations: { tasuki.dev/crashes: never } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.api.status.readyReplicas == 2
  - patch: /apis/apps/v1/namespaces/crash-$ROUND/deployments/api
    with:
      spec:
        template:
          metadata: { annotations: { tasuki.dev/crashes: always } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.8" }] }
  - await: vars.pods.items.exists(p, p.status.containerStatuses[0].restartCount > 0)
  - set: { pod: "vars.pods.items.filter(p, !p.status.containerStatuses[0].ready)[0].metadata.name" }
log: ["starting api 1.8", "panic: DATABASE_URL is not set"]
alert:
  name: KubePodCrashLooping
  labels: { namespace: crash-$ROUND, pod: "${vars.pod}", container: api, reason: CrashLoopBackOff, severity: warning }
finding: [new revision 2 of Deployment/api, exit 1, DATABASE_URL is not set, roll back to revision 1]
params: { steady: 5s }
kill-at: patch deployments
recovered:
  - vars.api.spec.template.spec.containers[0].image.endsWith(":1.7")
  - size(vars.pods.items) == 2 && vars.pods.items.all(p, p.status.containerStatuses[0].ready)
undo:
  at: patch deployments
  restores:
    - vars.api.spec
