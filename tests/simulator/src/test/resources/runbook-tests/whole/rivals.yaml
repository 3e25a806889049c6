runbook: rivals
title: Two children want one lock
category: node
owner: "@sre"
target: cluster
parameters:
  soak: { type: duration, default: 10m }
steps:
  - parallel:
      - { id: early, run: slow-cordon, with: { soak: "${params.soak}" } }
      - steps:
          - wait: 5m
          - { id: late, run: slow-cordon }
