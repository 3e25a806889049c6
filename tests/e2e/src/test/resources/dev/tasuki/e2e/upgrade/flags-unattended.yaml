runbook: flags-unattended
title: Turn a feature flag on with nobody present
owner: "@sre-oncall"
target: cluster
lock: flag/${params.flag}
parameters:
  flag: { type: name }
triggers:
  - { source: alertmanager, when: alert.name == "FlagOff", target: prod-a, with: { flag: "${alert.labels.flag}" }, start: execute }
  - { source: schedule, cron: "0 12 * * *", zone: UTC, target: prod-a, with: { flag: nightly } }
steps:
  - id: enable
    gate: Turn on ${params.flag}?
    flags.set: { flag: "${params.flag}", on: true }
  - id: verify
    flags.get: { flag: "${params.flag}" }
    until: result.on
    within: 1m
