block: alarm-calms
title: Wait until a CloudWatch alarm is OK
parameters:
  alarm: { type: string, max: 255, description: "Its name; without one, the wait is skipped" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: ok
    title: The alarm ${params.alarm} is OK again
    when: params.alarm != ""
    action: aws.call
    with: { service: cloudwatch, operation: DescribeAlarms, region: "${params.region}",
            params: { alarmNames: ["${params.alarm}"] } }
    keep: { firing: 'result.metricAlarms.all(a, a.stateValue == "ALARM")' }    # one that is not listed may fire in another region
    until: "!result.firing"
    every: 1m
    within: 30m
