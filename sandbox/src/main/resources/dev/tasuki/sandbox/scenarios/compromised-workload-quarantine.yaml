runbook: compromised-workload-quarantine
story:
  en: Falco has seen a program start in a pod of the API that its image does not have.
  ja: API の Pod で、イメージにないプログラムの実行を Falco が検知しました。
watch:
  api: /apis/apps/v1/namespaces/breach-$ROUND/deployments/api
  pods: /api/v1/namespaces/breach-$ROUND/pods
  policies: /apis/networking.k8s.io/v1/namespaces/breach-$ROUND/networkpolicies
  nodes: /api/v1/nodes
aws:
  answers: [{ operation: "eks:ListPodIdentityAssociations", answer: { associations: [] } }]
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: breach-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7", envFrom: [{ secretRef: { name: orders-db } }] }] }
  - await: vars.api.status.readyReplicas == 2
  - set: { pod: "vars.pods.items[0].metadata.name", node: "vars.pods.items[0].spec.nodeName" }
alert:
  source: falco
  name: Drop and execute new binary in container
  cluster: prod-a
  labels: { namespace: breach-$ROUND, pod: "${vars.pod}" }
finding: ["Its Secrets: orders-db.", leaving 1 Ready, the VPC CNI enforces no NetworkPolicy]
outcome: handed-over                      # nothing here enforces a NetworkPolicy
kill-at: patch pods
recovered:
  - vars.pods.items.exists(p, p.metadata.name == vars.pod && p.metadata.labels == vars.policies.items[0].spec.podSelector.matchLabels)
  - vars.nodes.items.exists(n, n.metadata.name == vars.node && n.spec.unschedulable)
  - size(vars.pods.items) == 3 && vars.api.status.readyReplicas == 2
undo:
  at: patch pods
  restores:
    - distinct(vars.pods.items.map(p, p.metadata.labels))
    - size(vars.policies.items)
    - vars.nodes.items.filter(n, n.metadata.name == vars.node).map(n, n.spec)
afterwards:
  - { patch: "/api/v1/nodes/${vars.node}", with: { spec: { unschedulable: false } } }
