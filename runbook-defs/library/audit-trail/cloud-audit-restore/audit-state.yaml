block: audit-state
title: Check a trail and the AWS Config recorder for faults
parameters:
  trail: { type: string, description: Name or ARN; empty for none }
  recorder: { type: string, description: Its name; * for any; empty for none }
  bucket: { type: string, description: Where the trail must deliver; empty for anywhere }
  baseline: { type: bool, description: "The trail must have validation, all regions and management events" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: settings
    when: params.trail != ""
    action: aws.call
    with: { service: cloudtrail, operation: GetTrail, region: "${params.region}", params: { name: "${params.trail}" } }
    keep:
      bucket: result.trail.s3BucketName
      validates: result.trail.logFileValidationEnabled
      everywhere: result.trail.isMultiRegionTrail && result.trail.includeGlobalServiceEvents
    on-failure: continue
  - when: params.trail != "" && failure.settings != "not-found"
    steps:
      - id: status
        action: aws.call
        with: { service: cloudtrail, operation: GetTrailStatus, region: "${params.region}",
                params: { name: "${params.trail}" } }
      - id: selectors
        action: aws.call
        with: { service: cloudtrail, operation: GetEventSelectors, region: "${params.region}",
                params: { trailName: "${params.trail}" } }
        keep:
          basic: compact(result.eventSelectors, [])
          advanced: compact(result.advancedEventSelectors, [])
          writes: >-                      # all management events that change something, but for excluded sources
            result.eventSelectors.exists(s, s.includeManagementEvents && s.readWriteType != "ReadOnly")
            || result.advancedEventSelectors.exists(s, s.fieldSelectors.all(f, f.equalsValue in [["Management"], ["false"]]
            || (f.field == "eventSource" && size(f.notEquals) > 0)))
  - id: recorders
    when: params.recorder != ""
    action: aws.call
    with: { service: config, operation: DescribeConfigurationRecorderStatus, region: "${params.region}" }
    keep: { named: 'result.configurationRecordersStatus.filter(r, params.recorder in [r.name, "*"])' }
  - id: channels
    when: params.recorder != ""
    action: aws.call
    with: { service: config, operation: DescribeDeliveryChannels, region: "${params.region}" }
    keep: { count: size(result.deliveryChannels) }
  - set:
      faults: >-
        {"trail-deleted": failure.settings == "not-found",
        "trail-unreadable": !(failure.settings in ["", "not-found"]),
        "trail-stopped": !steps.status.isLogging.orValue(true),
        "delivery-fails": steps.status.latestDeliveryError.orValue("") != "",
        "wrong-bucket": params.bucket != "" && steps.settings.bucket.orValue(params.bucket) != params.bucket,
        "no-validation": params.baseline && !steps.settings.validates.orValue(true),
        "one-region": params.baseline && !steps.settings.everywhere.orValue(true),
        "no-management-events": params.baseline && !steps.selectors.writes.orValue(true),
        "recorder-stopped": steps.recorders.named.orValue([]).exists(r, !r.recording),
        "recorder-deleted": params.recorder != "" && size(steps.recorders.named.orValue([])) == 0,
        "channel-deleted": steps.channels.count.orValue(1) == 0}
      stops: >-
        [steps.status.stopLoggingTime.orValue(now)].filter(at, !steps.status.isLogging.orValue(true))
        + steps.recorders.named.orValue([]).filter(r, !r.recording).map(r, r.lastStopTime)
  - set: { found: "sort(vars.faults.filter(name, vars.faults[name]))" }
outputs:
  faults: vars.found
  inWords: >-
    {"en": vars.found.map(f, {"trail-deleted": "the trail is deleted", "trail-unreadable": "the trail cannot be read",
    "trail-stopped": "the trail is stopped", "wrong-bucket": "the trail delivers to another bucket",
    "delivery-fails": "its logs cannot be delivered (" + steps.status.latestDeliveryError.orValue("") + ")",
    "no-validation": "log file validation is off", "one-region": "not all regions are recorded",
    "no-management-events": "management events are not recorded", "recorder-stopped": "the recorder is stopped",
    "recorder-deleted": "the recorder is deleted", "channel-deleted": "the delivery channel is deleted"}[f]).join("; "),
    "ja": vars.found.map(f, {"trail-deleted": "証跡の削除", "trail-unreadable": "証跡を参照できない状態",
    "trail-stopped": "証跡の停止", "wrong-bucket": "別のバケットへの配信",
    "delivery-fails": "ログの配信失敗（" + steps.status.latestDeliveryError.orValue("") + "）",
    "no-validation": "ログファイル検証の無効化", "one-region": "記録されないリージョン",
    "no-management-events": "管理イベントの記録漏れ", "recorder-stopped": "レコーダーの停止",
    "recorder-deleted": "レコーダーの削除", "channel-deleted": "配信チャネルの削除"}[f]).join("、")}
  stops: vars.stops.filter(at, at > timestamp(0))
  recorder: steps.recorders.named.orValue([]).map(r, r.name)[?0].orValue(params.recorder)
  bucket: steps.settings.bucket.orValue("")
  validates: steps.settings.validates.orValue(true)
  deliveryError: steps.status.latestDeliveryError.orValue("")
  selectors: >-                           # a request that keeps the present ones, and adds management events
    size(steps.selectors.advanced.orValue([])) > 0
    ? dyn({"trailName": params.trail, "advancedEventSelectors": steps.selectors.advanced.orValue([])
    + [{"fieldSelectors": [{"field": "eventCategory", "equalsValue": ["Management"]}]}]})
    : dyn({"trailName": params.trail, "eventSelectors": steps.selectors.basic.orValue([])
    + [{"includeManagementEvents": true, "readWriteType": "All"}]})
