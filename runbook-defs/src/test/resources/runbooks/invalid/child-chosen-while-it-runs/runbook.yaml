runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
parameters:
  chosen: { type: runbook, default: node-replace }
steps:
  - id: looked
    run: ${params.chosen}
    mode: diagnose
  - id: pick
    ask: { text: What next?, who: ["@sre"], fields: { next: { type: runbook } } }
  - id: next
    run: ${steps.pick.next}
    mode: diagnose
    wait: false
  - foreach: { in: '["pod-restart", "node-replace"]', as: one }
    id: all
    steps:
      - id: each
        run: "${one}"
        mode: diagnose
  - id: putTogether
    run: node-${params.chosen}
    mode: diagnose
  - id: byCondition
    run: '${target.environment == "production" ? "node-retire" : "node-replace"}'
    mode: diagnose
