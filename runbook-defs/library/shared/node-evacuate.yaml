block: node-evacuate
title: Cordon and drain a node before its removal
parameters:
  node: { type: name, description: Its name }
steps:
  - id: close
    title: No new pods on ${params.node}
    action: kubernetes.cordon
    with: { node: "${params.node}" }
  - id: evict
    title: Evict the pods of ${params.node}
    action: kubernetes.drain-node
    with: { node: "${params.node}", deleteEmptyDir: true, force: false, within: 20m, skipTerminatingFor: 10m }
    undo: { none: Evicted pods run elsewhere. }
  - assert: size(steps.evict.blocked) == 0
    message: 'These pods did not leave: ${steps.evict.blocked.map(b, b.pod + " (" + b.reason + ")").join(", ")}'
    on-failure: hold
