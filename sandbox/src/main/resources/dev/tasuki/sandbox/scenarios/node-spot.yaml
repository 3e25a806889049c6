runbook: node-retire
story:
  en: EC2 will take the Spot instance of a node back in two minutes.
  ja: ノードのスポットインスタンスが 2 分後に中断されます。
watch:
  pods: /api/v1/namespaces/shop/pods?labelSelector=app%3Dweb
  nodes: /api/v1/nodes
arrange:
  - set: { node: "vars.pods.items[0].spec.nodeName" }
  - set: { provider: "vars.nodes.items.filter(n, n.metadata.name == vars.node)[0].spec.providerID" }
# No alert: EC2's warning names no cluster, and the sandbox has two in the account.
finding: [It would evict]
params: { node: "${vars.provider.substring(vars.provider.lastIndexOf('/') + 1)}", surge: false, steady: 5s }
kill-at: autoscaling:TerminateInstanceInAutoScalingGroup
recovered: ["vars.nodes.items.all(n, n.metadata.name != vars.node)"]
undo:
  at: patch nodes
  restores:
    - vars.nodes.items.map(n, [n.metadata.name, n.spec.?unschedulable.orValue(false), n.metadata.?annotations.orValue({})])
