block: group-fills
title: Wait until a group has the instances that it wants
parameters:
  group: { type: string, description: Its name }
  most: { type: int, default: 0, description: The maximum that it must have at least }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: filled
    title: All instances of ${params.group} are in service
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups, region: "${params.region}",
            params: { autoScalingGroupNames: ["${params.group}"] } }
    keep:
      full: >-
        result.autoScalingGroups.exists(g, g.maxSize >= params.most && g.desiredCapacity <= sum(g.instances
        .filter(i, i.lifecycleState == "InService").map(i, i.weightedCapacity == "" ? 1 : int(i.weightedCapacity))))
      serving: size(flatten(result.autoScalingGroups.map(g, g.instances.filter(i, i.lifecycleState == "InService"))))
      desired: sum([0] + result.autoScalingGroups.map(g, g.desiredCapacity))
    until: result.full
    status: ${result.serving} instances are in service, for a desired capacity of ${result.desired}
    within: 30m
