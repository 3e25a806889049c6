runbook: pod-pending-resolve
story:
  en: The API needs three pods, and the quota of its namespace allows two.
  ja: API には Pod が 3 個必要ですが、Namespace のクォータは 2 個までです。
watch:
  api: /apis/apps/v1/namespaces/full-$ROUND/deployments/api
  quota: /api/v1/namespaces/full-$ROUND/resourcequotas/compute
  events: /api/v1/namespaces/full-$ROUND/events
arrange:
  - apply:
      apiVersion: v1
      kind: ResourceQuota
      metadata: { namespace: full-$ROUND, name: compute }
      spec: { hard: { pods: "2" } }
      status: { hard: { pods: "2" }, used: { pods: "0" } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: full-$ROUND, name: api }
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.events.items.exists(e, e.message.contains("exceeded quota"))
controllers:
  - each: /api/v1/namespaces/full-$ROUND/resourcequotas
    when: vars.it.status.hard != vars.it.spec.hard
    status: { hard: "${vars.it.spec.hard}" }
  - each: /apis/apps/v1/namespaces/full-$ROUND/replicasets    # its next try, without its pause of minutes
    when: vars.quota.status.hard.pods != "2" && vars.it.status.replicas < 3
    patch: { metadata: { annotations: { tried: "${now}" } } }
alert: { name: KubeQuotaFullyUsed, labels: { namespace: full-$ROUND, resource: pods } }
finding: [ResourceQuota/compute refuses the pods of Deployment/api, would raise pods 2 →]
kill-at: patch resourcequotas
recovered: [vars.api.status.readyReplicas == 3]
undo:
  at: patch resourcequotas
  restores: [vars.quota.spec]
