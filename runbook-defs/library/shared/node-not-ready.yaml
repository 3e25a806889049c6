guard: node-not-ready
title: The node is still NotReady
parameters:
  node: { type: name, description: Its name }
steps:
  - id: node
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
  - assert: "!steps.node.ready"
    message: ${params.node} is Ready again.
