runbook: workload-diagnose
story:
  en: Somebody has edited the selector of the API's Service. Every pod is Ready, and no request reaches one.
  ja: API の Service のセレクターが編集されました。Pod はすべて Ready ですが、リクエストが届きません。
watch:
  api: /apis/apps/v1/namespaces/selector-$ROUND/deployments/api
  service: /api/v1/namespaces/selector-$ROUND/services/api
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: selector-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7", ports: [{ containerPort: 8080 }] }] }
  - apply:
      apiVersion: v1
      kind: Service
      metadata:
        namespace: selector-$ROUND
        name: api
        annotations: { kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"selector":{"app":"api"},"ports":[{"port":8080}]}}' }
      spec: { selector: { app: api }, ports: [{ port: 8080 }] }
  - await: vars.api.status.readyReplicas == 2
  - patch: /api/v1/namespaces/selector-$ROUND/services/api
    with: { spec: { selector: { app: api-server } } }
alert: { name: HighErrorRate, labels: { namespace: selector-$ROUND, service: api, severity: warning } }
params: { steady: 5s }
finding: [Service/api, api-server]
kill-at: patch services
recovered: [vars.service.spec.selector.app == "api"]
undo:
  at: patch services
  restores: [vars.service.spec.selector]
