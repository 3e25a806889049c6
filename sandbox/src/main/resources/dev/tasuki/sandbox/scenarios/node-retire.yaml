runbook: node-retire
story:
  en: A node flaps between Ready and NotReady.
  ja: ノードが Ready と NotReady を繰り返しています。
watch:
  pods: /api/v1/namespaces/shop/pods?labelSelector=app%3Dweb
  nodes: /api/v1/nodes
arrange:
  - set: { node: "vars.pods.items[0].spec.nodeName", count: size(vars.nodes.items) }
alert: { name: KubeNodeReadinessFlapping, labels: { node: "${vars.node}" } }
finding: [start a new node first]
params: { steady: 5s }
kill-at: autoscaling:TerminateInstanceInAutoScalingGroup
recovered:
  - vars.nodes.items.all(n, n.metadata.name != vars.node) && size(vars.nodes.items) == vars.count
