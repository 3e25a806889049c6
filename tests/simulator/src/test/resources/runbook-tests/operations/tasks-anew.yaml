runbook: tasks-anew
title: Replace the tasks of a service
category: workload
owner: "@sre"
target: account
lock: workload
parameters:
  tags: { type: string, default: SERVICE, description: Where tasks get their tags from }
steps:
  - id: deploy
    gate: Replace the tasks?
    action: aws.call
    with:
      service: ecs
      operation: UpdateService
      params: { service: shop, forceNewDeployment: true, propagateTags: "${params.tags}" }
    undo: { none: New tasks stay. }
  - id: steady
    action: aws.call
    with: { service: ecs, operation: DescribeServices, params: { services: [shop] } }
    until: result.services.exists(s, s.runningCount == steps.deploy.service.desiredCount)
    within: 5m
