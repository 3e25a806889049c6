runbook: sample
title: A sample
category: node
owner: "@sre"
target: account
parameters:
  trail: { type: string }
steps:
  - id: status
    action: aws.call
    with: { service: cloudtrail, operation: GetTrailStatus, params: { name: "${params.trail}" } }
  - id: recorder
    action: aws.call
    with: { service: config, operation: DescribeConfigurationRecorderStatus, params: {} }
  - id: keys
    action: aws.call
    with: { service: kms, operation: GetKeyRotationStatus, params: { keyId: k1 } }
  - assert: steps.status.isLogging
    message: It does not log.
  - id: start
    gate: Start logging again?
    action: aws.call
    with: { service: cloudtrail, operation: StartLogging, params: { name: "${params.trail}" } }
    undo: { none: Logging stays on. }
