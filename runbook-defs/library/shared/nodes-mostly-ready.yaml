guard: nodes-mostly-ready
title: At most one node, or 20 % of them, are NotReady
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { all: size(result.items), unhealthy: "size(result.items.filter(n, !n.ready))" }
  - assert: steps.nodes.unhealthy <= 1 || steps.nodes.unhealthy * 5 <= steps.nodes.all
    message: >-
      ${steps.nodes.unhealthy} of ${steps.nodes.all} nodes are NotReady, which is more than 20 %. Check the network, the zone
      and the control plane first.
