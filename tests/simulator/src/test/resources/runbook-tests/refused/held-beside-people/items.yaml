runbook: items
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: each
    foreach: { in: '["a", "b", "c"]', as: item, at-most: 3 }
    steps:
      - id: well
        ask: { text: "Is ${item} well?", who: ["@sre"] }
      - id: pod
        action: kubernetes.get
        with: { kind: Pod, namespace: shop, name: "${item}" }
