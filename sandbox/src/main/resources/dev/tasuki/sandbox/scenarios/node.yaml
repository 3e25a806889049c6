runbook: node-replace
story:
  en: A node of a managed node group is NotReady and does not recover.
  ja: マネージドノードグループのノードが NotReady になり、復旧しません。
watch:
  pods: /api/v1/namespaces/shop/pods?labelSelector=app%3Dweb
  nodes: /api/v1/nodes
arrange:
  - set: { node: "vars.pods.items[0].spec.nodeName", new: "vars.pods.items[0].spec.nodeName", count: size(vars.nodes.items),
           old: "vars.nodes.items.map(n, n.metadata.name)" }
  - patch: /api/v1/nodes/${vars.node}
    with: { metadata: { annotations: { tasuki.dev/unhealthy: "true" }, labels: { eks.amazonaws.com/nodegroup: web } } }
  - patch: /api/v1/nodes/${vars.node}/status
    with: { status: node/not-ready }
controllers:                              # EKS labels the new node
  - each: /api/v1/nodes?labelSelector=%21eks.amazonaws.com/nodegroup
    when: "!(vars.it.metadata.name in vars.old)"
    patch: { metadata: { labels: { eks.amazonaws.com/nodegroup: web } } }
    then: [{ set: { new: vars.it.metadata.name } }]
alert:
  name: KubeNodeNotReady
  labels: { node: "${vars.node}", severity: warning }
  annotations: { tasuki_patience: 5s, tasuki_steady: 5s }
kill-at: autoscaling:TerminateInstanceInAutoScalingGroup
recovered:
  - vars.nodes.items.all(n, n.metadata.name != vars.node) && size(vars.nodes.items) == vars.count
  - vars.pods.items.all(p, p.status.phase == "Running" && p.spec.nodeName != vars.node)
undo:
  at: patch nodes
  restores:
    - vars.nodes.items.map(n, [n.metadata.name, n.spec.?unschedulable.orValue(false), n.metadata.?annotations.orValue({})])
afterwards:                               # the new node, or after an undo the unhealthy one
  - patch: /api/v1/nodes/${vars.new}
    with: { metadata: { annotations: { tasuki.dev/unhealthy: null }, labels: { eks.amazonaws.com/nodegroup: null } } }
  - patch: /api/v1/nodes/${vars.new}/status
    with: { status: node/ready }
