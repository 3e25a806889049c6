runbook: compromised-workload-quarantine
watch:
  apps: /apis/apps/v1/namespaces/breach-$ROUND/deployments
  pods: /api/v1/namespaces/breach-$ROUND/pods
aws:
  answers: [{ operation: "eks:ListPodIdentityAssociations", answer: { associations: [] } }]
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: breach-$ROUND, name: api }
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "127.0.0.1:5000/app:v1" }
  - await: vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
  - set: { pod: "vars.pods.items[0].metadata.name", node: "vars.pods.items[0].spec.nodeName" }
params: { namespace: breach-$ROUND, pod: "${vars.pod}" }
kill-at: patch pods
repeats: [patch pods/ephemeralcontainers]
recovered:
  - vars.pods.items.exists(p, "tasuki.dev/quarantine" in p.metadata.labels)
afterwards:
  - { patch: "/api/v1/nodes/${vars.node}", with: { spec: { unschedulable: false } } }
