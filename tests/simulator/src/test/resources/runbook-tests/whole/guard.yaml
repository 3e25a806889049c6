guard: node-fleet
title: The fleet can spare a node
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node }
  - assert: size(steps.nodes.items.filter(n, !n.ready)) * 5 <= size(steps.nodes.items)
    message: More than 20 % of the nodes are NotReady.
