# The service refuses the flags "refused" and "notice", so that the undo fails after its first change.
runbook: flags-undo-group
title: Turn two feature flags on
category: ci-cd
owner: "@sre-oncall"
target: none
lock: flag/banner
on-failure: undo
steps:
  - id: all
    gate: Turn on the flags?
    steps:
      - id: first
        action: flags.set
        with: { flag: banner, on: true }
        undo:
          - steps:
              - { action: flags.set, with: { flag: banner, on: false } }
              - { action: flags.set, with: { flag: notice, on: true } }
      - { id: second, action: flags.set, with: { flag: refused, on: true } }
  - id: verify
    action: flags.get
    with: { flag: refused }
    until: result.on
    within: 1m
