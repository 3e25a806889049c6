runbook: provider-failover
story:
  en: The payment provider is down, and the shop has a contract with a second one.
  ja: 決済代行が障害中です。ショップは予備の決済代行とも契約しています。
watch:
  setting: /api/v1/namespaces/provider-$ROUND/configmaps/pay
  pay: /apis/apps/v1/namespaces/provider-$ROUND/deployments/pay
arrange:
  - apply: { apiVersion: v1, kind: ConfigMap, metadata: { namespace: provider-$ROUND, name: pay }, data: { PROVIDER: alpha, CURRENCY: JPY } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: provider-$ROUND, name: pay }
      spec:
        replicas: 2
        selector: { matchLabels: { app: pay } }
        template:
          metadata: { labels: { app: pay } }
          spec:
            containers:
              - name: pay
                image: registry.example/pay:2
                env: [{ name: PROVIDER, valueFrom: { configMapKeyRef: { name: pay, key: PROVIDER } } }]
  - await: vars.pay.status.readyReplicas == 2
pages: { /alpha: "503", /beta: "200" }
params:
  { namespace: provider-$ROUND, deployment: pay, configMap: pay, key: PROVIDER, to: beta, toUrl: $WEB/beta, fromUrl: $WEB/alpha, steady: 5s,
    trial: 1s }
finding: ["pay uses alpha, and beta answers"]
outcome: unverified                       # no metric here shows the harm
recovered:
  - vars.setting.data.PROVIDER == "beta" && vars.setting.data.CURRENCY == "JPY"
  - vars.pay.status.updatedReplicas == 2 && size(vars.pay.spec.template.metadata.annotations) == 1
repeats: [patch deployments]              # one begins the trial, one ends it
undo:
  at: patch configmaps
  restores: [vars.setting.data]
