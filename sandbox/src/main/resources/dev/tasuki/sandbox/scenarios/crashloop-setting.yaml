runbook: pod-crashloop-recover
story:
  en: Somebody has set the API's pool to no connections in its ConfigMap, and a pod that was restarted since crashes.
  ja: API の ConfigMap で接続数が 0 に変更され、その後に再起動した Pod がクラッシュしています。
watch:
  api: /apis/apps/v1/namespaces/setting-$ROUND/deployments/api
  pods: /api/v1/namespaces/setting-$ROUND/pods
  config: /api/v1/namespaces/setting-$ROUND/configmaps/api
arrange:
  - apply: { apiVersion: v1, kind: ConfigMap, metadata: { namespace: setting-$ROUND, name: api }, data: { REGION: tokyo, POOL: "0" } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: setting-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7", envFrom: [{ configMapRef: { name: api } }] }] }
  - await: vars.api.status.readyReplicas == 2
  - set: { pod: "vars.pods.items[0].metadata.name" }
  - await: vars.api.status.readyReplicas == 1
controllers:                              # its kubelet
  - each: /api/v1/namespaces/setting-$ROUND/pods
    when: vars.it.metadata.name == vars.pod && vars.it.status.containerStatuses[0].ready
    status: pod/crash-loop
    restarts: 3
params: { namespace: setting-$ROUND, workload: Deployment/api, setting: api/POOL, value: "20", steady: 5s }
finding: [api/POOL, has another value]
kill-at: patch configmaps
recovered:
  - vars.config.data.POOL == "20" && vars.config.data.REGION == "tokyo"
  - vars.api.status.readyReplicas == 2
undo:
  at: patch configmaps
  restores: [vars.config.data]
