runbook: audit-wish
title: Bring CloudTrail and AWS Config back
category: audit
owner: "@csirt"
target: account
lock: audit
parameters:
  trail: { type: string, description: Name of the trail }
steps:
  - id: status
    action: aws.call
    with: { service: cloudtrail, operation: GetTrailStatus, params: { name: "${params.trail}" } }
  - id: start
    gate: Start logging again?
    action: aws.call
    with: { service: cloudtrail, operation: StartLogging, params: { name: "${params.trail}" } }
    undo: { none: Logging stays on. }
  - id: logs
    action: aws.call
    with: { service: cloudtrail, operation: GetTrailStatus, params: { name: "${params.trail}" } }
    until: result.isLogging
    within: 5m
