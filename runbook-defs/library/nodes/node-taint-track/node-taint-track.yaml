runbook: node-taint-track
title: Track a temporary out-of-service taint
category: node
owner: "@platform-sre"
summary: >-
  Started by node-volumes-release. Ends when the taint is removed, or the node is gone. Until then it reminds the owner. Once the
  node has been Ready for 30 minutes, it starts node-taint-remove, which asks for approval. It does so at most once a week, in the
  first four weeks.
target: cluster
max-duration: 365d
temporary: The node ${params.node} is marked out of service
parameters:
  node: { type: name, description: The node with the taint }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("{0} is still out of service. Delete the node, or once it is repaired: kubectl taint node {0} node.kubernetes.io/out-of-service-",
          params.node))
  inForce:
    title: Wait until the taint or the node is gone
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    keep: { tainted: 'result.taints.exists(t, t.startsWith("node.kubernetes.io/out-of-service"))' }
    until: "!result.tainted"
    status: the node still has the taint
  ended:
    finish: { outcome: done, message: "The taint of ${params.node} is removed, or the node is gone." }
  offers:
    title: Offer to remove the taint
  recovered:
    title: Wait until the node has been Ready for 30 minutes
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    keep: { steady: 'result.ready && result.readySince < now - duration("30m")' }
    until: result.steady
    status: the node has not been Ready for 30 minutes
  restore:
    title: Ask for approval to remove the taint
    run: node-taint-remove
    with: { node: "${params.node}" }
