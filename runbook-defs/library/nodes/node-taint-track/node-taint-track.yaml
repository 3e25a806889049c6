runbook: node-taint-track
title: Track a temporary out-of-service taint
category: node
owner: "@platform-sre"
summary: >-
  Started by node-volumes-release. Ends when the taint is removed, or the node is gone. Until then it reminds the owner. It
  changes nothing.
target: cluster
max-duration: 365d
temporary: The node ${params.node} is marked out of service
parameters:
  node: { type: name, description: The node with the taint }

steps:
  - set:
      how: >-
        translated(fill("{0} is still out of service. Delete the node, or once it is repaired: kubectl taint node {0} node.kubernetes.io/out-of-service-",
        params.node))
  - parallel:
      - steps:
          - { id: first, title: Wait before the first check, wait: 15m }
          - id: inForce
            title: Wait until the taint or the node is gone
            action: kubernetes.get
            with: { kind: Node, name: "${params.node}" }
            keep: { tainted: 'result.taints.exists(t, t.startsWith("node.kubernetes.io/out-of-service"))' }
            until: "!result.tainted"
            status: the node still has the taint
            every: 15m
            within: 180d
            on-failure: continue
          - id: read
            assert: state.inForce == "done" || failure.inForce == "not-found"
            message: It is not known whether the measure has ended (${state.inForce} ${failure.inForce}).
            on-failure: hold
          - id: ended
            finish: { outcome: done, message: "The taint of ${params.node} is removed, or the node is gone." }
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
