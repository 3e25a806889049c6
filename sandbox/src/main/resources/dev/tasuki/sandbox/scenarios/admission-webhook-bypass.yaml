runbook: admission-webhook-bypass
story:
  en: The pods of a policy webhook are down, and it refuses every new pod of the shop.
  ja: ポリシー Webhook の Pod が停止し、ショップの新しい Pod がすべて拒否されています。
configuration: { clusters: { prod-a: { may-change: [webhooks] } } }
watch:
  hook: /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/policy-$ROUND
  api: /apis/apps/v1/namespaces/hooked-$ROUND/deployments/api
  events: /api/v1/namespaces/hooked-$ROUND/events
arrange:
  - apply:
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: { name: policy-$ROUND }
      webhooks:
        - name: check-$ROUND.example.com
          failurePolicy: Fail
          sideEffects: None
          admissionReviewVersions: [v1]
          timeoutSeconds: 1
          clientConfig: { service: { namespace: hooked-$ROUND, name: gone } }
          namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: hooked-$ROUND } }
          rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
  - set: { hooks: vars.hook.webhooks }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: hooked-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.events.items.exists(e, e.message.contains("failed calling webhook"))
controllers:                              # the ReplicaSet's next try, without its pause of minutes
  - each: /apis/apps/v1/namespaces/hooked-$ROUND/replicasets
    when: vars.hook.webhooks[0].failurePolicy == "Ignore" && vars.it.status.replicas == 0
    patch: { metadata: { annotations: { tried: "${now}" } } }
alert: { name: KubeAPIErrorBudgetBurn, labels: { round: "$ROUND" } }
finding: [check-$ROUND.example.com refuses requests]
params: { bypass: true, period: 5m }
kill-at: patch validatingwebhookconfigurations
repeats: [patch validatingwebhookconfigurations]    # one to open, one to close
outcome: unverified                       # the runbook sends the webhook no request
recovered:
  - vars.api.status.readyReplicas == 2
  - vars.hook.webhooks == vars.hooks
undo:
  at: patch validatingwebhookconfigurations
  restores: [vars.hook.webhooks]
afterwards: [{ delete: /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/policy-$ROUND }]
