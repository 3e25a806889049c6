runbook: db-restore-and-cutover
story:
  en: A script has deleted the carts in a DynamoDB table that two Deployments use.
  ja: 2 つの Deployment が使う DynamoDB テーブルのカートを、スクリプトが削除してしまいました。
target: prod
aws:
  setup:
    - operation: dynamodb:CreateTable
      with: { TableName: carts-$ROUND, BillingMode: PAY_PER_REQUEST, KeySchema: [{ AttributeName: id, KeyType: HASH }],
              AttributeDefinitions: [{ AttributeName: id, AttributeType: S }] }
    - operation: dynamodb:UpdateContinuousBackups
      with: { TableName: carts-$ROUND, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } }
watch:
  apps: /apis/apps/v1/namespaces/carts-$ROUND/deployments
  pods: /api/v1/namespaces/carts-$ROUND/pods
  settings: /api/v1/namespaces/carts-$ROUND/configmaps/web
arrange:
  - apply: { apiVersion: v1, kind: ConfigMap, metadata: { namespace: carts-$ROUND, name: web }, data: { TABLE: carts-$ROUND } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: carts-$ROUND, name: api }
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "registry.example/api:1.7", env: [{ name: SERVICE, value: carts-$ROUND }, { name: TABLE, value: carts-$ROUND }] }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: carts-$ROUND, name: web }
      spec:
        replicas: 1
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "registry.example/api:1.7", envFrom: [{ configMapRef: { name: web } }] }
  - await: vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
  - set: { old: "vars.pods.items.map(p, p.metadata.uid)" }
pages:
  /carts: 'vars.settings.data.TABLE.endsWith("-new") ? 200 : 500'
params: { database: carts-$ROUND, kind: table, variable: TABLE, cluster: prod-a, namespace: carts-$ROUND, appUrl: $WEB/carts }
finding: [(DynamoDB) can be restored]
kill-at: patch configmaps
repeats: [patch deployments]
recovered:
  - vars.apps.items[0].spec.template.spec.containers[0].env.map(e, e.value) == ["carts-$ROUND", vars.settings.data.TABLE]
  - vars.settings.data.TABLE.endsWith("-new") && !vars.pods.items.exists(p, p.metadata.uid in vars.old)
undo:
  at: patch configmaps
  restores: [vars.settings.data]
