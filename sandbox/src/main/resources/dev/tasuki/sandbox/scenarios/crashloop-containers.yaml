runbook: pod-crashloop-recover
story:
  en: Version 2 of the API was just deployed to real nodes (this needs root), and its container exits at its start.
  ja: 本物のノード（root 権限が必要）にデプロイしたばかりの API v2 のコンテナが、起動直後に終了します。
containers: true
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
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: 127.0.0.1:5000/app:v1
                command: [sh, -c, "trap exit TERM; httpd -f -p 8080 & wait"]
                readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
  - await: vars.api.status.readyReplicas == 2
  - patch: /apis/apps/v1/namespaces/crash-$ROUND/deployments/api
    with:
      spec:
        template:
          spec:
            containers:
              - name: api
                image: 127.0.0.1:5000/app:v2
                command: [sh, -c, "echo starting api $VERSION; echo panic: DATABASE_URL is not set; exit 1"]
                readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
  - await: vars.pods.items.exists(p, p.status.containerStatuses[0].restartCount > 0)
  - set: { pod: "vars.pods.items.filter(p, !p.status.containerStatuses[0].ready)[0].metadata.name" }
alert:
  name: KubePodCrashLooping
  labels: { namespace: crash-$ROUND, pod: "${vars.pod}", container: api, reason: CrashLoopBackOff, severity: warning }
finding: [Deployment/api, DATABASE_URL is not set, revision 1]
params: { steady: 5s }
kill-at: patch deployments
recovered:
  - vars.api.spec.template.spec.containers[0].image.endsWith(":v1")
  - size(vars.pods.items) == 2 && vars.pods.items.all(p, p.status.containerStatuses[0].ready)
