runbook: never-good
title: Wait for something that never comes
category: node
owner: "@sre-oncall"
target: cluster
parameters:
  good: { type: bool, description: Whether it is good }
# Metrics of schedules are printed only if there is one.
triggers:
  - { source: schedule, target: prod-a, cron: "0 0 1 1 *", zone: UTC, paused: true, with: { good: true } }

preflight:
  - id: good
    assert: params.good
    message: It is not good
    on-failure: hold
