runbook: sample
title: A sample
category: node
owner: "@sre"
target: account
steps:
  - id: newer
    action: aws.call
    with: { service: health, operation: DescribeServiceLifecycle }
  - id: retired
    action: aws.call
    with: { service: lightsail, operation: GetInstances }
  - id: far
    action: aws.call
    with: { service: ec2, operation: FindMyServers }
