block: alarm-calms
title: Wait until a CloudWatch alarm is OK
parameters:
  alarm: { type: string, max: 255, description: "Its name; without one, the wait is skipped" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: ok
    title: The alarm ${params.alarm} no longer fires
    when: params.alarm != ""
    action: aws.call
    with: { service: cloudwatch, operation: DescribeAlarms, region: "${params.region}",
            params: { alarmNames: ["${params.alarm}"] } }
    keep:    # one that is not listed may fire in another region
      firing: result.metricAlarms.all(a, a.stateValue == "ALARM")
      states: result.metricAlarms.map(a, a.stateValue)
    until: "!result.firing"
    status: the alarm is ${listed(result.states, "not found in this region")}
    every: 1m
    within: 30m
