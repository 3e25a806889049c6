block: group-state
title: Read the sizes and settings of an Auto Scaling group
parameters:
  group: { type: string, description: Its name }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: groups
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups, region: "${params.region}",
            params: { autoScalingGroupNames: ["${params.group}"] } }
    keep:
      found: size(result.autoScalingGroups) == 1
      desired: sum(result.autoScalingGroups.map(g, g.desiredCapacity))
      most: sum(result.autoScalingGroups.map(g, g.maxSize))
      serving: >-                         # in the units of the desired capacity
        sum(flatten(result.autoScalingGroups.map(g, g.instances.filter(i, i.lifecycleState == "InService")
        .map(i, i.weightedCapacity == "" ? 1 : int(i.weightedCapacity)))))
      suspended: result.autoScalingGroups.exists(g, g.suspendedProcesses.exists(p, p.processName == "Launch"))
      subnets: result.autoScalingGroups.map(g, g.vpcZoneIdentifier).join("")
      cluster: flatten(result.autoScalingGroups.map(g, g.tags)).filter(t, t.key == "eks:cluster-name").map(t, t.value).join("")
      nodeGroup: flatten(result.autoScalingGroups.map(g, g.tags)).filter(t, t.key == "eks:nodegroup-name").map(t, t.value).join("")
      followsDefault: >-
        flatten(result.autoScalingGroups
        .map(g, [g.launchTemplate, g.mixedInstancesPolicy.launchTemplate.launchTemplateSpecification]))
        .filter(t, t.version in ["", "$Default"]).map(t, t.launchTemplateId).join("")
      onDemand: >-
        result.autoScalingGroups.map(g, g.mixedInstancesPolicy.instancesDistribution)
        .filter(d, d.spotAllocationStrategy != "").map(d, d.onDemandPercentageAboveBaseCapacity)[?0].orValue(100)
  - assert: steps.groups.found
    message: There is no Auto Scaling group ${params.group} in this region.
outputs:
  desired: steps.groups.desired
  most: steps.groups.most
  serving: steps.groups.serving
  suspended: steps.groups.suspended
  stuck: steps.groups.suspended || steps.groups.serving < steps.groups.desired || steps.groups.desired >= steps.groups.most
  subnets: steps.groups.subnets           # with commas between them
  cluster: steps.groups.cluster
  nodeGroup: steps.groups.nodeGroup       # empty unless EKS manages the group
  followsDefault: steps.groups.followsDefault    # the launch template whose default version it uses, if any
  onDemand: steps.groups.onDemand         # percent; 100 without a mixed instances policy
