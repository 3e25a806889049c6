test: third-party-outage-degrade
given:
  target: { name: prod, region: ap-northeast-1 }
  params: { deadLetters: pay-dlq, steady: 5s }
  answers:
    url: { queueUrl: "https://sqs.example/1/pay" }
    partner/dead/url: { queueUrl: "https://sqs.example/1/pay-dlq" }
    read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "12", MessageRetentionPeriod: "345600" } }
    tags: { tags: { "tasuki:partner-url": "https://pay.example/health" } }
    answers: { reachable: true, status: 503 }
    sources: { queueUrls: ["https://sqs.example/1/pay"] }
    consumers:
      eventSourceMappings:
        - { uuid: 11111111-1111-1111-1111-111111111111, state: Enabled }
        - { uuid: 22222222-2222-2222-2222-222222222222, state: Disabled }
    stop/each.0/switched: { state: Disabled }
    start/each.0/switched: { state: Enabled }
    back: [{ ok: false }, { ok: true }]
    queue-may-redrive/health: { ok: true }
    queue-may-redrive/tasks: {}
    task: { results: [{ status: RUNNING, taskHandle: t0, maxNumberOfMessagesPerSecond: 1 }] }
    halted: { results: [{ status: CANCELLED, approximateNumberOfMessagesMoved: 10 }] }
    stayAway: { attributes: { ApproximateNumberOfMessages: "110" } }
    moved: { results: [{ status: COMPLETED }] }
    empty: { attributes: { ApproximateNumberOfMessages: "0" } }

cases:
  - name: the alarm names a dead-letter queue
    alert: { source: cloudwatch, name: pay, account: prod,
      labels: { namespace: AWS/SQS, metric: ApproximateNumberOfMessagesVisible, QueueName: pay-dlq } }
    expect: { starts: { target: prod, start: propose, params: { deadLetters: pay-dlq } } }

  - name: diagnose says that the partner is down
    mode: diagnose
    expect: { outcome: done, message: "(HTTP 503): 12 dead letters", ran: [] }

  - name: diagnose says that only dead letters are left
    mode: diagnose
    answers:
      answers: { ok: true }
    expect: { outcome: done, message: "It would send them again", ran: [] }

  - name: work is buffered and sent later, and a consumer that was off stays off
    answers: { canary/letters/read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "120", MessageRetentionPeriod: "60" } } }
    responders:
      - { at: buffer, by: hanako, approve: true }
      - { at: canary/sample, by: hanako, approve: true }
      - { at: canary/sample, by: taro, approve: true }
      - { at: redrive/move, by: hanako, approve: true }
      - { at: redrive/move, by: taro, approve: true }
    expect:
      outcome: done
      ran: [queues.0/retain, queues.1/retain, stop/each.0/switch, start/each.0/switch, canary/trickle, redrive/move]
      message: set pay back to 96 hours, and the dead-letter queue to 96.
      inputs: { canary/halt: { params: { taskHandle: t0 } } }

  - name: the rest is not sent if one message of the test redrive returns
    answers:
      answers: { ok: true }
      canary/letters/read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "120", MessageRetentionPeriod: "60" } }
      stayAway: { attributes: { ApproximateNumberOfMessages: "111" } }
    responders:
      - { at: canary/sample, by: hanako, approve: true }
      - { at: canary/sample, by: taro, approve: true }
      - { at: canary/stayAway, by: taro, choose: abort, reason: they fail again }
    expect: { outcome: aborted, ran: [canary/trickle] }

  - name: an undo stops the move and leaves the consumers running
    answers:
      moved: { error: denied }
      running: { results: [{ status: RUNNING, taskHandle: t1 }] }
    responders:
      - { at: buffer, by: hanako, approve: true }
      - { at: redrive/move, by: hanako, approve: true }
      - { at: redrive/move, by: taro, approve: true }
      - { at: redrive/moved, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      states: { redrive/move/undo/cancel: done }
      inputs: { stop/each.0/switch/undo/enable: { params: { uuid: 11111111-1111-1111-1111-111111111111, enabled: true } } }

  - name: a second move is refused
    answers:
      answers: { ok: true }
      queue-may-redrive/tasks: { results: [{ status: RUNNING }] }
    responders:
      - { at: redrive/move, by: hanako, approve: true }
      - { at: redrive/move, by: taro, approve: true }
      - { at: redrive/move, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: nothing is sent to a partner that fails again
    answers:
      answers: { ok: true }
      queue-may-redrive/health: { ok: false }
    responders:
      - { at: redrive/move, by: hanako, approve: true }
      - { at: redrive/move, by: taro, approve: true }
      - { at: redrive/move, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: the partner comes back before approval
    answers:
      read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "0", MessageRetentionPeriod: "345600" } }
      partner-work-left/latest/answers: [{ ok: false }, { ok: true }]
    responders:
      - { at: buffer, by: hanako, approve: true }
    expect: { outcome: no-action, message: "answers again", ran: [] }

  - name: all is healthy
    answers:
      answers: { ok: true }
      read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "0", MessageRetentionPeriod: "345600" } }
    expect: { outcome: no-action, message: "is empty", ran: [] }

  - name: our own network is not waited for
    params: { controlUrl: "https://example.com" }
    answers:
      answers: { reachable: false, error: timed out }
      control: { reachable: false }
    expect: { outcome: handed-over, message: "seems to be on our side", ran: [] }

  - name: other consumers are handed over
    answers:
      consumers: {}
    expect: { outcome: handed-over, message: "expire after 96 hours", ran: [] }

  - name: a queue of another region is not mistaken for one of the same name
    params: { region: eu-west-1 }
    expect: { outcome: refused, ran: [], message: "The queue is in eu-west-1" }

  - name: dead letters of two queues are left alone
    answers: { sources: { queueUrls: [a, b] } }
    expect: { outcome: refused, ran: [], message: "of 2 queues" }

  - name: a partner is not guessed
    answers: { tags: {} }
    expect: { outcome: refused, ran: [], message: "no partner is known" }

  - name: a responder switches a flag for the outage, and is asked to switch it back
    params: { meanwhile: Turn the flag pay-later on }
    answers:
      read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "0", MessageRetentionPeriod: "345600" } }
    responders:
      - { at: buffer, by: hanako, approve: true }
      - { at: outage/degrade, by: jiro, answer: {} }
      - { at: outage/restore, by: jiro, answer: {} }
    expect:
      outcome: done
      ran: [queues.0/retain, queues.1/retain, stop/each.0/switch, outage/degrade, start/each.0/switch]
      states: { outage/restore: done }

  - name: after an outage of more than two hours one more approval starts the consumers
    params: { steady: 1h }
    answers:
      read: { attributes: { QueueArn: arn, ApproximateNumberOfMessages: "0", MessageRetentionPeriod: "345600" } }
      back: [                             # down for 66 minutes, and then it has to answer for an hour
        {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {},
        {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {},
        {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {},
        { ok: true } ]
    responders: [{ at: buffer, by: hanako, approve: true }, { at: buffer, by: hanako, approve: true }]
    expect: { outcome: done, states: { start/each.0/switch: done } }
