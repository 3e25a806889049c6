test: lambda-failure-recover
given:
  params: { name: invoices, steady: 5s }
  answers:
    errors: { found: true, average: 0.5 }
    throttles: {}
    aliases: { aliases: [ { name: live, functionVersion: "11", revisionId: r1 } ] }
    settings: { timeout: 30, memorySize: 512, lastModified: "2026-01-05T08:30:00.000+0000" }
    versions: { versions: [ { version: $LATEST }, { version: "9" }, { version: "10" }, { version: "11" }, { version: "12" } ] }
    concurrency: {}
    longest: { max: 30000 }
    used: { rows: [ { share: "0.61" } ] }
    mappings:
      eventSourceMappings:
        - { uuid: 11111111-1111-1111-1111-111111111111, state: Enabled, eventSourceArn: "arn:aws:sqs:eu-west-1:111122223333:mail" }
        - { uuid: 22222222-2222-2222-2222-222222222222, state: Enabled, maximumRetryAttempts: -1,
            eventSourceArn: "arn:aws:kinesis:eu-west-1:111122223333:stream/orders", destinationConfig: { onFailure: { destination: failed } } }
    behind: { value: 900000 }
    catchesUp: { value: 400000, points: [ { at: now+5m } ] }
    rollBack: { revisionId: r2 }
    succeeds: { points: [ { at: now+5m } ] }
cases:
  - name: diagnose names the version before, and changes nothing
    mode: diagnose
    expect: { outcome: done, ran: [], asked: [], message: set its version to 10 }
  - name: a fresh release is rolled back
    responders: [ { at: rollBack, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [rollBack],
              inputs: { rollBack: { params: { functionVersion: "10", revisionId: r1 } } } }
  - name: a canary is removed, and an undo gives it its share back
    answers:
      aliases: { aliases: [ { name: live, functionVersion: "11",
                 routingConfig: { additionalVersionWeights: { "12": 0.5 } } } ] }
      succeeds: { error: denied }
    responders:
      - { at: rollBack, by: hanako, approve: true }
      - { at: succeeds, by: taro, choose: undo, reason: no help }
    expect:
      inputs:
        rollBack: { params: { functionVersion: "11" } }
        rollBack/undo/rollForward: { params: { revisionId: r2, routingConfig: { additionalVersionWeights: { "12": 0.5 } } } }
  - name: a timeout is doubled, silence proves nothing, and an undo sets it back
    params: { steady: 1m }
    answers: { aliases: {}, succeeds: {} }
    responders:
      - { at: prolong, by: hanako, approve: true }
      - { at: succeeds, by: taro, choose: undo, reason: no calls }
    expect: { inputs: { prolong: { params: { timeout: 60 } }, prolong/undo/shorten: { params: { timeout: 30 } } } }
  - name: memory that is used up is doubled before the timeout, and an undo sets it back
    answers: { aliases: {}, used: { rows: [ { share: "1" } ] }, succeeds: { error: denied } }
    responders:
      - { at: enlarge, by: hanako, approve: true }
      - { at: succeeds, by: taro, choose: undo, reason: it is a leak }
    expect:
      ran: [enlarge]
      inputs: { enlarge: { params: { memorySize: 1024 } }, enlarge/undo/shrink: { params: { memorySize: 512 } } }
  - name: diagnose says how far the stream is behind
    mode: diagnose
    params: { skipRecords: true }
    expect: { outcome: done, ran: [], message: "900 s behind arn:aws:kinesis" }
  - name: a stream passes its bad records
    params: { skipRecords: true }
    responders: [ { at: stream/skip, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [stream/skip], states: { stream/track: done },
              inputs: { stream/skip: { params: { uuid: 22222222-2222-2222-2222-222222222222, maximumRetryAttempts: 3 } } } }
  - name: a stream that falls further behind gets its retries back
    params: { skipRecords: true }
    answers: { catchesUp: { value: 950000, points: [ { at: now+5m } ] }, inForce: {}, recovered: {} }
    responders:
      - { at: stream/skip, by: hanako, approve: true }
      - { at: stream/catchesUp, by: taro, choose: undo, reason: all records fail }
    expect: { inputs: { stream/skip/undo/repeat: { params: { maximumRetryAttempts: -1, bisectBatchOnFunctionError: false } } } }
  - name: no record is skipped without a trace
    params: { skipRecords: true }
    answers:
      mappings: { eventSourceMappings: [ { state: Enabled, maximumRetryAttempts: -1, eventSourceArn: "arn:aws:dynamodb:eu-west-1:1:table/t" } ] }
    expect: { outcome: refused, ran: [], message: on-failure destination }
  - name: concurrency is doubled, and an undo sets it back
    answers: { errors: {}, throttles: { sum: 90 }, concurrency: { reservedConcurrentExecutions: 5 },
               succeeds: { error: denied } }
    responders:
      - { at: widen, by: hanako, approve: true }
      - { at: succeeds, by: taro, choose: undo, reason: too much load }
    expect:
      inputs:
        widen: { params: { reservedConcurrentExecutions: 10 } }
        widen/undo/narrow: { params: { reservedConcurrentExecutions: 5 } }
  - name: a function works once no call is throttled
    answers: { errors: {}, throttles: { sum: 90 }, concurrency: { reservedConcurrentExecutions: 5 } }
    responders: [ { at: widen, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [widen] }
  - name: throttles that go on are not taken for normal errors
    params: { steady: 1m, normal: 5 }
    answers: { errors: {}, throttles: { sum: 90 }, concurrency: { reservedConcurrentExecutions: 5 },
               succeeds: { value: 0.04, points: [ { at: now+5m } ] } }
    responders:
      - { at: widen, by: hanako, approve: true }
      - { at: succeeds, by: taro, choose: abort, leave: true, reason: still throttled }
    expect: { outcome: aborted, ran: [widen] }
  - name: a function that was switched off stays off
    answers: { errors: {}, throttles: { sum: 90 } }
    expect: { outcome: handed-over, ran: [] }
  - name: an old release is not blamed
    answers: { settings: { timeout: 30, lastModified: "2025-12-01T08:30:00.000+0000" } }
    expect: { outcome: handed-over, ran: [] }
  - name: of several aliases none is guessed
    answers: { aliases: { aliases: [ { name: live }, { name: beta } ] } }
    expect: { outcome: refused, ran: [], message: "has live, beta." }
  - name: normal errors are left alone
    answers: { errors: { average: 0.005 } }
    expect: { outcome: no-action, ran: [] }
  - name: the errors end before approval
    answers: { lambda-fails/rate/errors: [ { average: 0.5 }, { average: 0.005 } ] }
    responders: [ { at: rollBack, by: hanako, approve: true } ]
    expect: { outcome: no-action, message: normal for ten minutes, ran: [] }
  - name: an alarm on an alias names both
    alert: { source: cloudwatch, name: errors, account: "111122223333",
             labels: { namespace: AWS/Lambda, metric: Errors, FunctionName: invoices, Resource: "invoices:live" } }
    expect: { starts: { start: propose, params: { name: invoices, alias: live } } }
  - name: a function without data is not called healthy
    answers: { errors: {} }
    expect: { outcome: handed-over, ran: [], message: CloudWatch has no data for invoices }
