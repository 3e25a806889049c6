test: cloud-audit-restore
given:
  params: { trail: main, actor: mallory }
  answers:
    settings:
      trail: { s3BucketName: logs, logFileValidationEnabled: true, isMultiRegionTrail: true,
               includeGlobalServiceEvents: true }
    status: { isLogging: false, stopLoggingTime: "2026-01-05T08:40:00Z" }
    selectors: { eventSelectors: [ { includeManagementEvents: true, readWriteType: All } ] }
    changes/trail: {}
    gap: { events: [ {}, {} ] }
    logFile: { isLogging: true, latestDeliveryTime: now+5m }
    digestFile: { isLogging: true, latestDigestDeliveryTime: now+1h }
cases:
  - name: diagnose says since when, and changes nothing
    mode: diagnose
    expect: { outcome: done, ran: [], asked: [],
              message: "the trail is stopped. It would save the calls since 2026-01-05T08:40" }
  - name: a stopped trail is started, and responders hear who stopped it
    params: { pager: security }
    responders: [ { at: restore, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [start, tell/say, tell/page], message: "saved from it: 2" }
  - name: a deleted trail is recreated
    params: { trail: "arn:aws:cloudtrail:us-east-1:111122223333:trail/main", bucket: logs }
    answers: { settings: { error: not-found } }
    responders: [ { at: restore, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [create, start, tell/say]
      inputs: { create: { params: { name: main, s3BucketName: logs } } }
  - name: a trail that cannot be read is not taken for deleted
    params: { bucket: logs }
    answers: { settings: { error: denied } }
    expect: { outcome: handed-over, ran: [], message: the trail cannot be read }
  - name: its bucket is not guessed
    answers: { settings: { error: not-found } }
    expect: { outcome: handed-over, ran: [], message: the trail is deleted }
  - name: a trail that was redirected and narrowed is corrected, and keeps its data events
    params: { bucket: logs }
    answers:
      settings: { trail: { s3BucketName: theirs } }
      status: { isLogging: true }
      selectors: { advancedEventSelectors: [ { fieldSelectors: [ { field: eventCategory, equalsValue: [Data] } ] } ] }
    responders: [ { at: restore, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [correct, select, tell/say]
      inputs:
        correct: { params: { s3BucketName: logs, enableLogFileValidation: true, isMultiRegionTrail: true } }
        select:
          params:
            advancedEventSelectors:
              - fieldSelectors: [ { field: eventCategory, equalsValue: [Data] } ]
              - fieldSelectors: [ { field: eventCategory, equalsValue: [Management] } ]
  - name: a deleted channel is recreated, and the recorder is started by its real name
    params: { trail: "", recorder: "*", configBucket: config-logs }
    answers:
      recorders: { configurationRecordersStatus: [ { name: baseline } ] }
      channels: {}
      recording: { configurationRecordersStatus: [ { recording: true, lastStatus: Success } ] }
    responders: [ { at: restore, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [channel, record, tell/say]
      inputs:
        channel: { params: { deliveryChannel: { s3BucketName: config-logs } } }
        record: { params: { configurationRecorderName: baseline } }
  - name: the bucket of a channel is not guessed
    params: { trail: "", recorder: default }
    answers: { recorders: { configurationRecordersStatus: [ { name: default } ] }, channels: {} }
    expect: { outcome: handed-over, ran: [], message: the delivery channel is deleted }
  - name: a trail that works is left alone
    params: { bucket: logs }
    answers: { status: { isLogging: true } }
    expect: { outcome: no-action, ran: [] }
  - name: a second stop is noticed, and an undo stops nothing
    answers: { digestFile: { isLogging: false } }
    responders:
      - { at: restore, by: hanako, approve: true }
      - { at: delivers/digestFile, by: taro, choose: undo, reason: contain first }
    expect: { outcome: failed, undone: [] }
  - name: someone starts it before approval
    answers: { audit-broken/audit/status: [ { isLogging: false }, { isLogging: true } ] }
    responders: [ { at: restore, by: hanako, approve: true } ]
    expect: { outcome: no-action, message: works again, ran: [] }
  - name: a finding of GuardDuty names the trail
    alert:
      source: guardduty
      name: Stealth:IAMUser/CloudTrailLoggingDisabled
      account: "111122223333"
      detail: { service: { action: { awsApiCallAction: { affectedResources: { "AWS::CloudTrail::Trail": main } } } } }
    expect: { starts: { start: propose, params: { trail: main } } }
  - name: a bucket that cannot be compared is handed over
    params: { baseline: false }
    answers: { settings: { trail: { s3BucketName: theirs } }, status: { isLogging: true } }
    expect: { outcome: handed-over, ran: [], message: delivers to theirs }
  - name: a stop of the recorder names it and who did it
    alert: { source: eventbridge, name: AWS API Call via CloudTrail, account: "111122223333",
             labels: { eventName: StopConfigurationRecorder },
             detail: { userIdentity: { arn: mallory }, requestParameters: { configurationRecorderName: default } } }
    expect: { starts: { start: propose, params: { recorder: default, actor: mallory } } }
  - name: a stop that AWS denied starts nothing
    alert: { source: eventbridge, account: "111122223333", labels: { eventName: StopLogging },
             detail: { errorCode: AccessDenied, requestParameters: { name: main } } }
    expect: { starts: false }
  - name: it needs a trail or a recorder
    params: { trail: "" }
    expect: { outcome: refused, ran: [], message: "list-trails" }
  - name: the deletion of a channel names no recorder
    alert: { source: eventbridge, account: "111122223333", labels: { eventName: DeleteDeliveryChannel },
             detail: { requestParameters: { deliveryChannelName: default } } }
    expect: { starts: { start: propose, params: { recorder: "*" } } }
  - name: Falco names the trail and who stopped it
    alert: { source: falco, name: CloudTrail Logging Disabled, cluster: prod-a,
             detail: { ct.request.name: main, ct.region: eu-west-1, ct.user: mallory } }
    expect: { starts: { target: prod-a, start: propose, params: { trail: main, region: eu-west-1, actor: mallory } } }
  - name: a rule of Config finds that validation is off
    alert: { source: eventbridge, name: Config Rules Compliance Change, account: "111122223333",
             labels: { rule: cloud-trail-log-file-validation-enabled, resourceType: "AWS::CloudTrail::Trail", resourceId: main } }
    expect: { starts: { start: propose, params: { trail: main } } }
