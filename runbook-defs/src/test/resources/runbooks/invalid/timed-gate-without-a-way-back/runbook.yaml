runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: both
    gate: { ask: Go?, for: 2h, up-to: 1h }
    steps:
      - id: stays
        kubernetes.cordon: { node: n1 }
        undo: { none: It stays. }
      - id: inner
        gate: Really?
        kubernetes.cordon: { node: n2 }
  - id: later
    gate: { ask: Go on?, for: "90" }
    kubernetes.cordon: { node: n3 }
