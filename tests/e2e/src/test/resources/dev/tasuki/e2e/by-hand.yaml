runbook: by-hand
title: Have a person switch the provider
category: communication
owner: "@sre-oncall"
target: cluster
lock: provider
steps:
  - id: share
    ask:
      text: How much of the traffic?
      who: ["@sre-oncall"]
      within: 30m
      fields:
        percent: { type: int, min: 1, max: 50 }
  - id: move
    action: people.task
    with:
      text: Move ${steps.share.percent} % to the second provider.
      who: ["@sre-oncall"]
      checklist: [The old record is written down.]
      proof: true
