runbook: never-good
title: Wait for something that never comes
category: node
owner: "@sre-oncall"
target: cluster
parameters:
  good: { type: bool, description: Whether it is good }

preflight:
  - id: good
    assert: params.good
    message: It is not good
    on-failure: hold
