guard: group-same-size
title: The Auto Scaling group still has the same size
parameters:
  group: { type: string, description: Its name }
  size: { type: int, description: The desired capacity that was read }
steps:
  - id: latest
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups, params: { autoScalingGroupNames: ["${params.group}"] } }
    keep: { same: "result.autoScalingGroups.exists(g, g.desiredCapacity == params.size)" }
  - assert: steps.latest.same
    message: The size of ${params.group} is no longer ${params.size}. Abort this run and start it again.
