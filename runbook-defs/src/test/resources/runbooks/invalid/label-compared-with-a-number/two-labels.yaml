runbook: two-labels
title: A sample
category: node
owner: "@sre"
target: cluster
triggers:
  - source: alertmanager
    when: alert.annotations.value > alert.annotations.threshold
    target: prod-a
  - source: alertmanager
    when: alert.annotations.value >= "90"
    target: prod-a
  - source: alertmanager
    when: alert.annotations.value.trim() != ""
    target: prod-a
  - source: alertmanager
    when: alert.annotations.age > duration("5m")
    target: prod-a
steps:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
  - assert: size(steps.fleet.items) > 0
    message: No nodes.
