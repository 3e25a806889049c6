runbook: reach
title: A sample
category: node
owner: "@sre"
target: cluster
lock: iam
parameters:
  port: { type: int, default: 443 }
  host: { type: string, default: db.example }
  node: { type: string, default: n1 }
  key: { type: string, default: AKIAIOSFODNN7EXAMPLE }
steps:
  - id: look
    action: tcp.probe
    with: { host: "${params.host}", port: "${params.port}" }
  - id: aside
    action: kubernetes.cordon
    with: { node: "${params.node}" }
  - id: key
    gate: Take the key back?
    action: aws.iam.deactivate-access-key
    with: { accessKeyId: "${params.key}", user: deployer }
  - id: closed
    action: tcp.probe
    with: { host: db, port: 1 }
    until: "!result.ok"
    within: 5m
  - finish: { outcome: done, message: "${steps.look.ok}" }
