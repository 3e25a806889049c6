runbook: flags-enable
title: Turn a feature flag on
lock: flag/${params.flag}
parameters:
  flag: { type: name, description: Name of the flag }
steps:
  - id: enable
    gate: Turn on ${params.flag}?
    flags.set: { flag: "${params.flag}", on: true }
  - id: verify
    flags.get: { flag: "${params.flag}" }
    until: result.on
    within: 1m
  - id: observe
    title: Leave time to abort and undo
    wait: 5m
