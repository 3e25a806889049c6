runbook: pasted-from-aws
title: Parameters as AWS's documentation spells them
category: databases
owner: "@sre"
target: account
steps:
  - id: found
    action: aws.call
    with:
      service: rds
      operation: DescribeDBInstances
      params: { Filters: [{ Name: db-cluster-id, Values: [orders] }] }
  - id: queue
    action: aws.call
    gate: Keep messages longer?
    lock: queue
    with:
      service: sqs
      operation: SetQueueAttributes
      params:                             # the keys of Attributes are data
        QueueUrl: ${steps.found.dbInstances[0].endpoint.address}
        Attributes: { MessageRetentionPeriod: "86400" }
    undo: { none: It may stay. }
  - id: kept
    action: aws.call
    with: { service: sqs, operation: GetQueueAttributes, params: { QueueUrl: q, AttributeNames: [All] } }
    until: result.attributes["MessageRetentionPeriod"] == "86400"
    within: 1m
outputs:
  version: steps.found.dbInstances[0].engineVersion
