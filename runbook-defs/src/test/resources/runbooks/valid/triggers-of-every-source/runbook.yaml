runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
triggers:
  - { source: schedule, target: prod-a, cron: "* * * * *", zone: Asia/Tokyo }
  - { source: alertmanager, target: prod-a }
  - { source: grafana, target: prod-a }
  - { source: cloudwatch, target: prod-a }
  - { source: sns, target: prod-a }
  - { source: eventbridge, target: prod-a }
  - { source: guardduty, target: prod-a }
  - { source: health, target: prod-a }
  - { source: falco, target: prod-a }
  - { source: datadog, target: prod-a }
  - { source: pagerduty, target: prod-a }
  - { source: generic, target: prod-a }
steps:
  - { id: fleet, action: kubernetes.list, with: { kind: Node } }
  - { assert: size(steps.fleet.items) > 0, message: No nodes. }
