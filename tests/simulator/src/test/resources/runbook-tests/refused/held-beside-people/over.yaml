runbook: over
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - parallel:
      - steps:
          - id: one
            ask: { text: Over?, who: ["@sre"] }
          - finish: { outcome: done, message: It is over. }
      - id: broken
        action: kubernetes.get
        with: { kind: Node, name: n1 }
