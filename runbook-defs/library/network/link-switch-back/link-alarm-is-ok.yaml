guard: link-alarm-is-ok
title: The alarm of the first link has been OK for 30 minutes
parameters:
  alarm: { type: string, max: 255, description: "Its name; without one, the check is skipped" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: alarms
    when: params.alarm != ""
    action: aws.call
    with: { service: cloudwatch, operation: DescribeAlarms, region: "${params.region}", params: { alarmNames: ["${params.alarm}"] } }
    keep: { ok: 'result.metricAlarms.exists(a, a.stateValue == "OK" && a.stateUpdatedTimestamp < now - duration("30m"))' }
  - { id: up, assert: steps.alarms.ok.orValue(true), message: "The alarm ${params.alarm} has not been OK for 30 minutes." }
