runbook: flags-enable
title: Turn a feature flag on
category: ci-cd
owner: "@sre"
target: none
lock: flag/${params.flag}
parameters:
  flag: { type: name, description: Name of the flag }
steps:
  - id: enable
    gate: Turn on ${params.flag}?
    action: flags.set
    with: { flag: "${params.flag}", on: true }
  - id: verify
    action: flags.get
    with: { flag: "${params.flag}" }
    until: result.on
    within: 1m
  - id: observe
    title: Leave time to abort and undo
    wait: 5m
