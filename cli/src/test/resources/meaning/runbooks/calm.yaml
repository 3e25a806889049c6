guard: calm
title: The cluster has nodes
steps:
  - { id: all, action: kubernetes.list, with: { kind: Node } }
  - { assert: size(steps.all.items) > 0, message: There is no node. }
