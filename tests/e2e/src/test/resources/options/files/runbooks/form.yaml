runbook: form
title: Ask and wait
category: node
owner: "@sre-oncall"
target: cluster
steps:
  - id: share
    ask:
      text: How much of the traffic?
      who: ["@sre-oncall"]
      checklist: [The old share is written down.]
      fields: { percent: { type: int } }
  - { when: steps.share.percent > 0, wait: 1h }
