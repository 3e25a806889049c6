block: group-widen
title: Raise the maximum of a group, or add subnets
region: ${params.region}
parameters:
  group: { type: string, description: Its name }
  cluster: { type: string, description: The cluster of a managed node group }
  nodeGroup: { type: string, description: Empty unless EKS manages the group }
  from: { type: int, description: The maximum now }
  to: { type: int, description: The new maximum }
  subnets: { type: string, description: Its subnets with commas between them }
  added: { type: list, of: string, description: Further subnets }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set:                                  # the list replaces the group's, so it is sent only to add to it
      widened: 'size(params.added) == 0 ? "" : distinct(params.subnets.split(",") + params.added).filter(s, s != "").join(",")'
  - id: own
    title: Change the Auto Scaling group
    when: params.nodeGroup == ""
    action: aws.call
    with: { service: autoscaling, operation: UpdateAutoScalingGroup,
            params: { autoScalingGroupName: "${params.group}", maxSize: "${params.to}",
                      vpcZoneIdentifier: "${optional.ofNonZeroValue(vars.widened)}" } }
    undo:
      - id: ownBack
        title: Restore the maximum and subnets, which terminates instances beyond them
        action: aws.call
        with: { service: autoscaling, operation: UpdateAutoScalingGroup,
                params: { autoScalingGroupName: "${params.group}", maxSize: "${params.from}",
                          vpcZoneIdentifier: "${optional.ofNonZeroValue(vars.widened == '' ? '' : params.subnets)}" } }
  - id: managed
    title: Change the node group
    when: params.nodeGroup != ""
    action: aws.call
    with: { service: eks, operation: UpdateNodegroupConfig,
            params: { clusterName: "${params.cluster}", nodegroupName: "${params.nodeGroup}",
                      scalingConfig: { maxSize: "${params.to}" } } }
    undo:
      - id: managedBack
        title: Set the maximum of the node group back
        action: aws.call
        with: { service: eks, operation: UpdateNodegroupConfig,
                params: { clusterName: "${params.cluster}", nodegroupName: "${params.nodeGroup}",
                          scalingConfig: { maxSize: "${params.from}" } } }
