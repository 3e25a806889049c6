guard: fleet
title: Another node is ready
steps:
  - id: others
    action: kubernetes.list
    with: { kind: Node }
  - assert: steps.others.items.exists(one, one.ready)
    message: No other node is ready.
