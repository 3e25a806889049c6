# The service refuses the fourth flag, so that the other three are rolled back.
runbook: flags-roll-back
title: Turn four feature flags on
category: ci-cd
owner: "@sre-oncall"
target: none
lock: flag/${params.prefix}
on-failure: undo
parameters:
  prefix: { type: string }
steps:
  - id: all
    gate: Turn on the flags?
    steps:
      - { id: first, action: flags.set, with: { flag: "${params.prefix}first", on: true } }
      - { id: second, action: flags.set, with: { flag: "${params.prefix}second", on: true } }
      - { id: third, action: flags.set, with: { flag: "${params.prefix}third", on: true } }
      - { id: fourth, action: flags.set, with: { flag: "${params.prefix}fourth", on: true } }
  - id: verify
    action: flags.get
    with: { flag: "${params.prefix}fourth" }
    until: result.on
    within: 1m
