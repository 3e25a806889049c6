runbook: proposed
title: A sample
category: database
owner: "@sre"
target: account
triggers:
  - { source: cloudwatch, target: "${alert.account}", start: propose }
steps:
  - id: key
    gate: Deactivate it?
    lock: iam
    action: aws.iam.deactivate-access-key
    with: { accessKeyId: AKIAIOSFODNN7EXAMPLE, user: deploy }
  - id: look
    action: tcp.probe
    with: { host: db, port: 5432 }
    until: result.ok
    within: 5m
