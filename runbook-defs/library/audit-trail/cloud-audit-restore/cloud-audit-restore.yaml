runbook: cloud-audit-restore
title: Restore recording by CloudTrail and AWS Config
category: audit-trail
owner: "@platform-sre"
summary: >-
  Saves the API calls made during the gap. After approval, it starts, corrects or recreates the trail, recreates the AWS Config delivery
  channel and starts the recorder. None of this is ever undone. It tells the owner the last recorded change, and waits for new logs. You
  must contain the identity, restore bucket and key policies, and recreate a recorder yourself: those permissions would let Tasuki open
  any bucket or pass a role.
symptoms: [CloudTrail was stopped, trail was deleted, audit logs do not arrive, AWS Config does not record]
# Changes: only what is at fault, under "act": the trail, its settings and selectors, the delivery channel, the recorder.
# Asks:    once, for all of them. It asks again if the trail delivers to another bucket by the time it is started.
# Refuses: a start without "trail" and "recorder". It hands over, with no change, if the trail cannot be read, the recorder is
#          deleted, only the delivery fails, or it would have to guess a bucket.
target: account
region: ${params.region}
max-duration: 3h                          # waits, holds and waiting for responders do not count
premise:                                  # checked again after approval; if false, the run ends
  - audit-broken: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
                    baseline: "${params.baseline}" }
parameters:
  trail: { type: string, default: "", max: 256, description: Name or ARN of the trail; empty for none }
  recorder: { type: string, default: "", max: 256, description: Name of the AWS Config recorder; * for any; empty for none }
  bucket: { type: string, default: "", max: 63, description: Where the trail must deliver; empty keeps the current bucket }
  configBucket: { type: string, default: "", max: 63, description: The bucket of a deleted AWS Config delivery channel }
  baseline: { type: bool, default: true, description: "Also turn on validation, all regions and management events" }
  region: { type: string, default: "", max: 30, description: The trail's home region; empty for the target's }
  actor: { type: string, optional: true, max: 300, description: Who interrupted it; by default read from CloudTrail }
  since: { type: timestamp, optional: true, description: "When the gap began; by default when it was stopped, or a day ago" }
  pager: { type: string, default: "", max: 63, description: The pager's service; empty pages nobody }
triggers:
  - source: eventbridge
    when: >-
      alert.labels.eventName in ["StopLogging", "DeleteTrail", "UpdateTrail", "PutEventSelectors",
      "StopConfigurationRecorder", "DeleteConfigurationRecorder", "DeleteDeliveryChannel"] && !has(alert.detail.errorCode)
    target: ${alert.account}
    with:
      trail: ${alert.detail.requestParameters.?name.or(alert.detail.requestParameters.?trailName)}
      recorder: '${has(alert.detail.requestParameters.deliveryChannelName) ? "*" : alert.detail.requestParameters.?configurationRecorderName.orValue("")}'
      baseline: ${alert.labels.eventName != "StopLogging"}
      region: ${alert.region}
      actor: ${alert.detail.?userIdentity.?arn}
      since: ${alert.detail.?eventTime}
    start: propose
  - source: guardduty
    when: alert.name == "Stealth:IAMUser/CloudTrailLoggingDisabled"
    target: ${alert.account}
    with: { trail: '${alert.detail.?service.?action.?awsApiCallAction.?affectedResources[?"AWS::CloudTrail::Trail"]}',
            region: "${alert.region}", actor: "${alert.labels.?userName}" }
    start: propose
  - source: falco
    when: alert.name == "CloudTrail Logging Disabled"
    target: ${listed(alert.account, alert.cluster)}
    with: { trail: '${alert.detail["ct.request.name"]}', region: '${alert.detail[?"ct.region"]}', actor: '${alert.detail[?"ct.user"]}' }
    start: propose
  - source: eventbridge                   # such as the rule cloud-trail-log-file-validation-enabled
    when: alert.name == "Config Rules Compliance Change" && alert.labels.resourceType == "AWS::CloudTrail::Trail" && alert.labels.rule.matches("(?i)validation")
    target: ${alert.account}
    with: { trail: "${alert.labels.resourceId}", region: "${alert.region}" }
    start: propose

preflight:
  - assert: params.trail != "" || params.recorder != ""
    message: Specify "trail" or "recorder". "aws cloudtrail list-trails" lists the trails.
  - id: audit
    action: aws.audit.recording
    with: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
            baseline: "${params.baseline}" }
  - id: changes
    run: recent-changes
    with: { resource: "${params.trail != '' ? params.trail : steps.audit.recorder}", window: 7d }

decide:
  - set:
      faults: steps.audit.faults
      bucket: listed(params.bucket, steps.audit.bucket)
      actor: translated(params.actor.orValue(steps.changes.inWords.en))
      since: params.since.orValue(sort(steps.audit.stops)[?0].orValue(run.started - duration("24h")))
  - set:
      cannotFix: '"trail-unreadable" in vars.faults || "recorder-deleted" in vars.faults || vars.faults == ["delivery-fails"]'
      needsBucket: '"trail-deleted" in vars.faults && params.bucket == ""'
      needsConfigBucket: '"channel-deleted" in vars.faults && params.configBucket == ""'
  - id: uncompared                        # no alert says which bucket is the right one
    when: size(vars.faults) == 0 && params.trail != "" && params.bucket == ""
    finish:
      outcome: handed-over
      message: >-
        The trail delivers to ${steps.audit.bucket}, and Tasuki cannot tell whether that bucket is yours. If it is not,
        start again with "bucket". Last recorded change: ${vars.actor.en}.
  - when: size(vars.faults) == 0
    finish: { outcome: no-action, message: "Recording works. Last recorded change: ${vars.actor.en}." }
  - when: vars.cannotFix || vars.needsBucket || vars.needsConfigBucket
    finish:
      outcome: handed-over
      message: >-
        Found: ${steps.audit.inWords.en}. Last change: ${vars.actor.en}. For a deleted trail, start again with "bucket"; for a deleted
        channel, with "configBucket". Recreate a recorder manually. If delivery fails, restore the policies of bucket and key from Git
        or Config's history: cloudtrail.amazonaws.com needs s3:GetBucketAcl, s3:PutObject and kms:GenerateDataKey*.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore the audit log ${listed(params.trail, steps.audit.recorder)}
      finding:
        object: ${listed(params.trail, steps.audit.recorder)}
        cause: 'The audit log ${listed(params.trail, steps.audit.recorder)} is not recorded as it should be: ${steps.audit.inWords.en}.'
        evidence:
          - 'Last change: ${vars.actor.en}.'
        advice: 'Check ${vars.bucket == "" ? "" : "whether the bucket " + vars.bucket + " is yours, and "}whether that change was agreed.'
      message: >-
        ${listed(params.trail, steps.audit.recorder)}: ${steps.audit.inWords.en}. It would save the calls since ${vars.since} and fix that.
        Check ${vars.bucket == "" ? "" : "whether the bucket " + vars.bucket + " is yours, and "}the last change: ${vars.actor.en}.

protect:
  - id: gap                               # the event history needs no trail, but has no data events
    action: aws.call
    with: { service: cloudtrail, operation: LookupEvents, limit: 500,
            params: { startTime: "${vars.since}", lookupAttributes: [ { attributeKey: ReadOnly, attributeValue: "false" } ] } }
    evidence: The changes in this region during the gap
    keep: { count: 'string(size(result.events)) + (result.truncated ? "+" : "")' }
    on-failure: continue                  # AWS keeps them for 90 days, and recording is more urgent

act:
  - id: restore
    title: Restore recording
    gate: >-
      ${[params.trail, steps.audit.recorder].join(" ").trim()}: ${steps.audit.inWords.en}. Fix that? Check that the bucket
      (${listed(vars.bucket, "none")}) is yours. A deleted trail or channel comes back without its KMS key, prefix, topic and data events.
      Last recorded change: ${vars.actor.en}.
    lock: audit-recording
    steps:
      - id: create
        title: Recreate the trail, without its former prefix, KMS key and data events
        when: '"trail-deleted" in vars.faults'
        action: aws.call
        with: { service: cloudtrail, operation: CreateTrail,
                params: { name: '${params.trail.substring(params.trail.lastIndexOf("/") + 1)}', s3BucketName: "${params.bucket}",
                          isMultiRegionTrail: true, includeGlobalServiceEvents: true, enableLogFileValidation: true } }
        undo: { none: Recording is never turned off again. }
      - id: correct
        title: Correct the settings of the trail
        when: vars.faults.exists(f, f in ["wrong-bucket", "no-validation", "one-region"])
        action: aws.call
        with:
          service: cloudtrail
          operation: UpdateTrail
          params:                         # a value that is empty or false is left out, and so stays as it is
            name: ${params.trail}
            s3BucketName: ${optional.ofNonZeroValue(params.bucket)}
            enableLogFileValidation: ${optional.ofNonZeroValue("no-validation" in vars.faults)}
            isMultiRegionTrail: ${optional.ofNonZeroValue("one-region" in vars.faults)}
            includeGlobalServiceEvents: ${optional.ofNonZeroValue("one-region" in vars.faults)}
        undo: { none: Recording is never reduced again. }
      - id: start
        title: Start the trail
        when: vars.faults.exists(f, f in ["trail-deleted", "trail-stopped"])
        action: aws.call
        with: { service: cloudtrail, operation: StartLogging, params: { name: "${params.trail}" } }
        undo: { none: Recording is never turned off again. }
      - id: select
        title: Record management events, beside what is selected
        when: '"no-management-events" in vars.faults'
        action: aws.call
        with: { service: cloudtrail, operation: PutEventSelectors, params: "${steps.audit.selectors}" }
        undo: { none: Recording is never reduced again. }
      - id: channel                       # before the recorder, which does not start without one
        title: Recreate the delivery channel for the bucket ${params.configBucket}
        when: '"channel-deleted" in vars.faults'
        action: aws.call
        with: { service: config, operation: PutDeliveryChannel,
                params: { deliveryChannel: { name: default, s3BucketName: "${params.configBucket}" } } }
        undo: { none: Recording is never turned off again. }
      - id: record
        title: Start the recorder
        when: '"recorder-stopped" in vars.faults'
        action: aws.call
        with: { service: config, operation: StartConfigurationRecorder,
                params: { configurationRecorderName: "${steps.audit.recorder}" } }
        undo: { none: Recording is never turned off again. }
  - set:
      restored: now
      notice: >-
        translated(fill("Auditing in {0} was interrupted. Last recorded change: {1}. Unless it was agreed, run compromised-identity-contain.",
        target.name, vars.actor.en))
  - { id: tell, run: say-and-page, with: { text: "${vars.notice.en}", ja: "${vars.notice.ja}", pager: "${params.pager}" } }

verify:
  - id: delivers
    run: audit-delivers
    with: { trail: "${params.trail}", digest: "${params.baseline || steps.audit.validates}", since: "${vars.restored}",
            recorder: "${steps.audit.recorder}" }
  - finish:
      outcome: done
      message: >-
        Recording works again. The gap is from ${vars.since} to ${vars.restored}. Changes saved from it: ${steps.gap.count.orValue("none,
        since CloudTrail could not be read")}. Export those of other regions within 90 days. Bucket: ${listed(vars.bucket, "none")}.
