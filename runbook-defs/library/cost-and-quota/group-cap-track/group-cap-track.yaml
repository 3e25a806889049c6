runbook: group-cap-track
title: Track the temporary cap of an Auto Scaling group
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Started by cost-anomaly-contain. Ends when the group has another maximum size, or is gone. Until then it reminds the owner. It
  changes nothing.
target: account
max-duration: 365d
temporary: The Auto Scaling group ${params.group} is capped at ${params.cap} instead of ${params.earlier}
parameters:
  group: { type: string, max: 255, description: Its name }
  cap: { type: int, min: 0, description: The temporary maximum size }
  earlier: { type: int, min: 0, description: The maximum size before the cap }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("{0} still cannot grow beyond {1}. Once the cause is fixed: aws autoscaling update-auto-scaling-group --auto-scaling-group-name {0} --max-size {2} --region {3}.",
          params.group, params.cap, params.earlier, params.region == "" ? target.region : params.region))
  inForce:
    title: Wait until the maximum size is changed
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups, complete: true, region: "${params.region}",
            params: { autoScalingGroupNames: ["${params.group}"] } }
    keep: { capped: "result.autoScalingGroups.exists(g, g.maxSize == params.cap)" }
    until: "!result.capped"
    status: the maximum size is still ${params.cap}
    on-failure: hold
  read: omit                              # here "not found" does not show that the measure has ended
  ended:
    finish: { outcome: done, message: "${params.group} has another maximum size, or is gone." }
