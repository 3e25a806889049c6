runbook: grow
title: Add a group
category: node
owner: "@sre-oncall"
target: account
triggers:
  - { source: schedule, target: prod, cron: "TEN_MINUTES_AGO", zone: Universal, start: execute }
steps:
  - id: limits
    action: aws.call
    with: { service: autoscaling, operation: DescribeAccountLimits }
  - assert: steps.limits.numberOfAutoScalingGroups < steps.limits.maxNumberOfAutoScalingGroups
    message: All ${steps.limits.maxNumberOfAutoScalingGroups} groups of the quota are in use.
    on-failure: hold
