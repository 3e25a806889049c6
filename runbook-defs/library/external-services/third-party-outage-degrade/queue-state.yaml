block: queue-state
title: Read a queue of SQS
parameters:
  name: { type: string, description: Name of the queue }
steps:
  - { id: url, action: aws.call, with: { service: sqs, operation: GetQueueUrl, params: { queueName: "${params.name}" } } }
  - id: read
    action: aws.call
    with: { service: sqs, operation: GetQueueAttributes, params: { queueUrl: "${steps.url.queueUrl}", attributeNames: [All] } }
    keep:
      arn: result.attributes["QueueArn"]
      messages: int(result.attributes["ApproximateNumberOfMessages"])
      retention: int(result.attributes["MessageRetentionPeriod"])
outputs:
  url: steps.url.queueUrl
  arn: steps.read.arn
  messages: steps.read.messages
  retentionHours: steps.read.retention / 3600
