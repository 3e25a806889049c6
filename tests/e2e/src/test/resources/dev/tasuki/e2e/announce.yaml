runbook: announce
title: Announce a failed node
category: communication
owner: "@sre-oncall"
target: cluster
lock: channel
parameters:
  mark: { type: string, pattern: ".+", default: "*" }
  times: { type: int, min: 1, max: 9, default: 1 }
triggers:
  - { source: any, when: alert.name == "Noisy", target: prod-a, start: execute }
steps:
  - id: say
    title: Tell the channel
    gate: Tell the channel?
    action: slack.post
    with: { text: "${params.mark} A node has failed ${params.times} times." }
