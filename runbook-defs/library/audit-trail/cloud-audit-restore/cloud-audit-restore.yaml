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
target: account
max-duration: 3h                          # waits, holds and waiting for responders do not count
premise:                                  # checked again after approval; if false, the run ends
  - audit-broken: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
                    baseline: "${params.baseline}", region: "${params.region}" }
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
    run: audit-state
    with: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
            baseline: "${params.baseline}", region: "${params.region}" }
  - id: changes
    run: recent-changes
    with: { resource: "${params.trail != '' ? params.trail : steps.audit.recorder}", window: 7d, region: "${params.region}" }

decide:
  - set:
      faults: steps.audit.faults.join(", ")
      bucket: listed(params.bucket, steps.audit.bucket)
      actor: 'params.actor.optMap(who, {"en": who, "ja": who}).orValue(steps.changes.inWords)'
      since: params.since.orValue(sort(steps.audit.stops)[?0].orValue(run.started - duration("24h")))
  - id: uncompared                        # no alert says which bucket is the right one
    when: vars.faults == "" && params.trail != "" && params.bucket == ""
    finish:
      outcome: handed-over
      message: >-
        The trail delivers to ${steps.audit.bucket}, and Tasuki cannot tell whether that bucket is yours. If it is not,
        start again with "bucket". Last recorded change: ${vars.actor.en}.
  - when: vars.faults == ""
    finish: { outcome: no-action, message: "Recording works. Last recorded change: ${vars.actor.en}." }
  - when: >-
      steps.audit.faults.exists(f, f in ["trail-unreadable", "recorder-deleted"]) || vars.faults == "delivery-fails"
      || "trail-deleted" in steps.audit.faults && params.bucket == "" || "channel-deleted" in steps.audit.faults && params.configBucket == ""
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
      message: >-
        ${listed(params.trail, steps.audit.recorder)}: ${steps.audit.inWords.en}. It would save the calls since ${vars.since} and fix that.
        Check ${vars.bucket == "" ? "" : "whether the bucket " + vars.bucket + " is yours, and "}the last change: ${vars.actor.en}.

protect:
  - id: gap                               # the event history needs no trail, but has no data events
    action: aws.call
    with: { service: cloudtrail, operation: LookupEvents, region: "${params.region}", limit: 500,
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
      - id: repair
        run: trail-repair
        with: { trail: "${params.trail}", faults: "${steps.audit.faults}", bucket: "${params.bucket}",
                region: "${params.region}" }
      - id: select
        title: Record management events, beside what is selected
        when: '"no-management-events" in steps.audit.faults'
        action: aws.call
        with: { service: cloudtrail, operation: PutEventSelectors, region: "${params.region}",
                params: "${steps.audit.selectors}" }
        undo: { none: Recording is never reduced again. }
      - id: config
        run: recorder-repair
        with: { recorder: "${steps.audit.recorder}", faults: "${steps.audit.faults}", bucket: "${params.configBucket}", region: "${params.region}" }
  - set: { restored: now }
  - id: tell
    run: say-and-page
    with:
      text: "Auditing in ${target.name} was interrupted. Last recorded change: ${vars.actor.en}.
        Unless it was agreed, run compromised-identity-contain."
      ja: ${target.name} の監査記録が中断されました。記録上の直近の変更：${vars.actor.ja}。予定外なら compromised-identity-contain を実行してください。
      pager: ${params.pager}

verify:
  - id: delivers
    run: audit-delivers
    with: { trail: "${params.trail}", digest: "${params.baseline || steps.audit.validates}", since: "${vars.restored}",
            recorder: "${steps.audit.recorder}", region: "${params.region}" }
  - finish:
      outcome: done
      message: >-
        Recording works again. The gap is from ${vars.since} to ${vars.restored}. Changes saved from it: ${steps.gap.count.orValue("none,
        since CloudTrail could not be read")}. Export those of other regions within 90 days. Bucket: ${listed(vars.bucket, "none")}.
