runbook: nested
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - parallel:
      - parallel:
          - id: first
            ask: { text: Well?, who: ["@sre"] }
          - id: deep
            action: kubernetes.get
            with: { kind: Node, name: n2 }
      - id: last
        ask: { text: And you?, who: ["@sre"] }
  - finish: { outcome: done, message: "${steps.deep.name}" }
