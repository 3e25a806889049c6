runbook: third-party-outage-degrade
story:
  en: The payment provider is overloaded, and orders end in the dead-letter queue. It recovers once it is left alone.
  ja: 決済代行が過負荷で、注文がデッドレターキューに流れています。リクエストを止めると復旧します。
target: prod
aws:                                      # moto cannot move messages
  resources:
    queues:
      pay: { QueueArn: "arn:aws:sqs:ap-northeast-1:123456789012:pay", ApproximateNumberOfMessages: "340", MessageRetentionPeriod: "345600" }
      pay-dlq: { QueueArn: "arn:aws:sqs:ap-northeast-1:123456789012:pay-dlq", ApproximateNumberOfMessages: "120", MessageRetentionPeriod: "345600" }
    consumers:
      pay: { UUID: 11111111-1111-1111-1111-111111111111, State: Enabled, rested: false }
  answers:
    - { operation: "sqs:GetQueueUrl", answer: { QueueUrl: "https://sqs.example/123456789012/${request.QueueName}" } }
    - { operation: "sqs:ListQueueTags", answer: { Tags: { "tasuki:partner-url": "$WEB/health" } } }
    - { operation: "sqs:ListDeadLetterSourceQueues", answer: { queueUrls: ["https://sqs.example/123456789012/pay"] } }
    - operation: sqs:GetQueueAttributes
      when: { QueueUrl: "https://sqs.example/123456789012/pay" }
      resource: queues/pay
      answer: { Attributes: "${resource}" }
    - operation: sqs:SetQueueAttributes
      when: { QueueUrl: "https://sqs.example/123456789012/pay" }
      resource: queues/pay
      set: { MessageRetentionPeriod: "${request.Attributes.MessageRetentionPeriod}" }
    - operation: sqs:GetQueueAttributes
      when: { QueueUrl: "https://sqs.example/123456789012/pay-dlq" }
      resource: queues/pay-dlq
      answer: { Attributes: "${resource}" }
    - operation: sqs:SetQueueAttributes
      when: { QueueUrl: "https://sqs.example/123456789012/pay-dlq" }
      resource: queues/pay-dlq
      set: { MessageRetentionPeriod: "${request.Attributes.MessageRetentionPeriod}" }
    - { operation: "sqs:StartMessageMoveTask", when: { MaxNumberOfMessagesPerSecond: 1 }, resource: queues/pay-dlq,
        set: { ApproximateNumberOfMessages: "110", Sample: RUNNING }, answer: { TaskHandle: sample } }
    - { operation: "sqs:CancelMessageMoveTask", resource: queues/pay-dlq, set: { Sample: CANCELLED }, answer: {} }
    - { operation: "sqs:StartMessageMoveTask", resource: queues/pay-dlq, set: { ApproximateNumberOfMessages: "0" }, answer: { TaskHandle: move-1 } }
    - operation: sqs:ListMessageMoveTasks
      resource: queues/pay-dlq
      while: { ApproximateNumberOfMessages: "110" }
      answer: { Results: [{ Status: "${resource.Sample}", TaskHandle: sample, MaxNumberOfMessagesPerSecond: 1, ApproximateNumberOfMessagesMoved: 10 }] }
    - operation: sqs:ListMessageMoveTasks
      resource: queues/pay-dlq
      while: { ApproximateNumberOfMessages: "0" }
      answer: { Results: [{ Status: COMPLETED }] }
    - { operation: "sqs:ListMessageMoveTasks", answer: { Results: [] } }
    - { operation: "lambda:ListEventSourceMappings", resource: consumers/pay, answer: { EventSourceMappings: ["${resource}"] } }
    - { operation: "lambda:GetEventSourceMapping", resource: consumers/pay, answer: { State: "${resource.State}" } }
    - { operation: "lambda:UpdateEventSourceMapping", when: { Enabled: false }, resource: consumers/pay, set: { State: Disabled, rested: true } }
    - { operation: "lambda:UpdateEventSourceMapping", resource: consumers/pay, set: { State: Enabled } }
watch:
  consumer: { resource: consumers/pay }
  queue: { resource: queues/pay }
  dead: { resource: queues/pay-dlq }
pages: { /health: "vars.consumer.rested ? 200 : 503" }
alert:
  source: cloudwatch
  name: pay-dead-letters-$ROUND
  account: "123456789012"
  region: ap-northeast-1
  labels: { namespace: AWS/SQS, metric: ApproximateNumberOfMessagesVisible, QueueName: pay-dlq }
finding: [HTTP 503, 120 dead letters, expire after 96 hours]
params: { steady: 5s }
kill-at: sqs:StartMessageMoveTask
recovered:
  - vars.consumer.rested && vars.consumer.State == "Enabled"
  - vars.queue.MessageRetentionPeriod == "1209600" && vars.dead.ApproximateNumberOfMessages == "0" && vars.dead.Sample == "CANCELLED"
undo:
  at: lambda:UpdateEventSourceMapping
  restores:
    - vars.consumer.State
