runbook: yearly
title: Check once a year
category: node
owner: "@platform-sre"
target: cluster
triggers:
  - { source: schedule, cron: "0 3 1 7 *", zone: UTC, target: prod-a }
steps:
  - finish: { outcome: done, message: Nothing needs a check. }
