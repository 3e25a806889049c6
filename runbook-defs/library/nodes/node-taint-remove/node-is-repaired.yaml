guard: node-is-repaired
title: The node is steadily Ready, and no volume is attached to it
parameters:
  node: { type: name, description: Its name }
  steady: { type: duration, description: How long it must have been Ready }
steps:
  - id: node
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    keep: { steady: result.ready && result.readySince <= now - params.steady }
  - { id: ready, assert: steps.node.steady, message: "${params.node} is not Ready, or not for long enough." }
  - id: volumes
    action: kubernetes.list
    with: { kind: VolumeAttachment, limit: 5000 }
    keep: { none: "!result.items.exists(a, a.nodeName == params.node)" }
  - { id: detached, assert: steps.volumes.none, message: "A volume is still attached to ${params.node}." }
