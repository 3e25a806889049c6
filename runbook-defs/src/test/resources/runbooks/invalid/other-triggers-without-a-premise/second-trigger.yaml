runbook: second-trigger
title: A sample
category: node
owner: "@sre"
target: cluster
triggers:
  - { source: schedule, target: prod-a, cron: "0 3 * * *", zone: Asia/Tokyo, start: execute }
  - { source: datadog, target: prod-a }
  - { source: pagerduty, target: prod-a, start: execute }
steps:
  - { id: cordon, action: kubernetes.cordon, with: { node: n1 } }
