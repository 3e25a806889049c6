block: audit-delivers
title: Wait until the recorder works and the trail delivers again
region: ${params.region}
parameters:
  trail: { type: string, description: Name or ARN; empty for none }
  digest: { type: bool, description: Also wait for the hourly digest }
  recorder: { type: string, description: Its name; empty for none }
  since: { type: timestamp, description: Only later deliveries count }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: recording
    when: params.recorder != ""
    action: aws.call
    with: { service: config, operation: DescribeConfigurationRecorderStatus,
            params: { configurationRecorderNames: ["${params.recorder}"] } }
    until: result.configurationRecordersStatus.exists(r, r.recording && r.lastStatus.upperAscii() == "SUCCESS")
    status: >-
      last status of the recorder: ${listed(result.configurationRecordersStatus.map(r, (r.lastStatus + " " + r.lastErrorMessage).trim()),
      "none")}
    within: 20m
  - id: logFile
    when: params.trail != ""
    action: aws.call
    with: { service: cloudtrail, operation: GetTrailStatus,
            params: { name: "${params.trail}" } }
    until: result.isLogging && result.latestDeliveryTime > params.since && result.latestDeliveryError == ""
    status: >-
      the trail is ${result.isLogging ? "logging" : "stopped"}, and has ${result.latestDeliveryTime > params.since ? "a" : "no"} new log
      file; delivery error: ${listed(result.latestDeliveryError, "none")}
    within: 20m
  - id: digestFile
    when: params.trail != "" && params.digest
    action: aws.call
    with: { service: cloudtrail, operation: GetTrailStatus,
            params: { name: "${params.trail}" } }
    until: result.latestDigestDeliveryTime > params.since
    status: '${result.latestDigestDeliveryTime > params.since ? "a new digest was delivered" : "no new digest yet; one comes each hour"}'
    give-up: { when: "!result.isLogging", message: The trail was stopped again. First contain the identity that stops it. }
    every: 2m
    within: 75m
