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
      - id: offers                        # it ends before Temporal's usual retention, after which a change would be refused
        title: Offer to remove the taint
        when: run.mode == "execute"
        foreach: { in: [1, 2, 3, 4], as: offer }
        timeout: 28d
        on-timeout: continue
        steps:
          - { id: later, title: Wait before the next check, wait: '${offer == 1 ? duration("15m") : duration("168h")}' }
          - id: recovered
            title: Wait until the node has been Ready for 30 minutes
            action: kubernetes.get
            with: { kind: Node, name: "${params.node}" }
            keep: { steady: 'result.ready && result.readySince < now - duration("30m")' }
            until: result.steady
            status: the node has not been Ready for 30 minutes
            every: 15m
            within: 30d
            on-failure: continue
          - id: restore                   # a run of its own, so that this one goes on however that ends
            title: Ask for approval to remove the taint
            when: state.recovered == "done"
            run: node-taint-remove
            wait: false
            with: { node: "${params.node}" }
            on-failure: continue
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
