runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - { id: why, action: kubernetes.diagnose, with: { namespace: shop } }
  - finish: { outcome: handed-over, message: Look., offer: "${steps.why.offer}" }
