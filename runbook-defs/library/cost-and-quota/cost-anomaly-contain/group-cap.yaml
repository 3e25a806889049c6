block: group-cap
title: Cap an Auto Scaling group after approval
region: ${params.region}
parameters:
  group: { type: string, description: Its name }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: sizes
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups,
            params: { autoScalingGroupNames: ["${params.group}"] } }
    evidence: The group before its cap
    keep:
      own: result.autoScalingGroups.exists(g, !g.tags.exists(t, t.key == "eks:nodegroup-name"))
      desired: sum(result.autoScalingGroups.map(g, g.desiredCapacity))
      most: sum(result.autoScalingGroups.map(g, g.maxSize))
  - assert: steps.sizes.own
    message: ${params.group} does not exist, or EKS manages it; then cap its node group.
  - id: lower
    title: Cap ${params.group} at ${steps.sizes.desired}
    gate: >-
      Lower the maximum of ${params.group} from ${steps.sizes.most} to its size of ${steps.sizes.desired}? If it has
      grown since this approval request, the surplus is terminated.
    lock: group/${params.group}
    action: aws.call
    with: { service: autoscaling, operation: UpdateAutoScalingGroup,
            params: { autoScalingGroupName: "${params.group}", maxSize: "${steps.sizes.desired}" } }
    undo:
      - id: raise
        title: Set the group's maximum size back
        action: aws.call
        with: { service: autoscaling, operation: UpdateAutoScalingGroup,
                params: { autoScalingGroupName: "${params.group}", maxSize: "${steps.sizes.most}" } }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute" && steps.sizes.desired < steps.sizes.most
    run: group-cap-track
    wait: false
    with: { group: "${params.group}", cap: "${steps.sizes.desired}", earlier: "${steps.sizes.most}" }
    on-failure: continue
  - id: capped
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups,
            params: { autoScalingGroupNames: ["${params.group}"] } }
    keep: { most: "result.autoScalingGroups.map(g, g.maxSize)" }
    until: result.most == [steps.sizes.desired]
    status: 'maximum size of the group: ${listed(result.most.map(n, string(n)), "none")}'
    within: 2m
