runbook: node-replace
story:
  en: A node of an Auto Scaling group is NotReady and does not recover.
  ja: Auto Scaling グループのノードが NotReady になり、復旧しません。
watch:
  pods: /api/v1/namespaces/shop/pods?labelSelector=app%3Dweb
  nodes: /api/v1/nodes
arrange:
  - set: { node: "vars.pods.items[0].spec.nodeName", count: size(vars.nodes.items) }
  - patch: /api/v1/nodes/${vars.node}
    with: { metadata: { annotations: { tasuki.dev/ill: "true" } } }
  - patch: /api/v1/nodes/${vars.node}/status
    with: { status: { conditions: [{ type: Ready, status: "False", reason: KubeletNotReady, lastTransitionTime: "${now}" }] } }
alert:
  name: KubeNodeNotReady
  labels: { node: "${vars.node}", severity: warning }
  annotations: { tasuki_patience: 5s, tasuki_steady: 5s }
kill-at: autoscaling:TerminateInstanceInAutoScalingGroup
mended:
  - vars.nodes.items.all(n, n.metadata.name != vars.node) && size(vars.nodes.items) == vars.count
  - vars.pods.items.all(p, p.status.phase == "Running" && p.spec.nodeName != vars.node)
