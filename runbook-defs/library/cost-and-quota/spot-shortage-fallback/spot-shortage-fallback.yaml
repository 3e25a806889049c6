runbook: spot-shortage-fallback
title: Use On-Demand instances while Spot is short
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  After approval, an Auto Scaling group launches only On-Demand instances for twelve hours and then returns to Spot.
  Instances launched in that time stay until they are replaced. A Karpenter NodePool is allowed On-Demand permanently,
  because it prefers Spot anyway. Managed node groups, additional instance types and zones, and reservations need manual
  work.
symptoms:
  - no Spot capacity is available
  - Spot instances are interrupted and not replaced
  - Karpenter reports insufficient capacity
target: account
region: ${params.region}
temporary: '${params.nodePool.hasValue() ? "" : "On-Demand instead of Spot in an Auto Scaling group"}'
premise:                                  # checked again after approval; if false, the run ends
  - spot-still-short: { group: "${params.group}" }
parameters:
  group: { type: string, default: "", max: 255, description: The Auto Scaling group }
  keepFor: { type: duration, default: 12h, min: 5s, max: 7d, description: How long it launches On-Demand }
  maxMissing: { type: int, default: 20, min: 1, max: 1000, description: Refuse if more capacity than this is missing }
  nodePool: { type: name, optional: true, description: Or a NodePool of Karpenter }
  cluster: { type: cluster, optional: true, description: The cluster of that NodePool }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: eventbridge
    when: alert.name == "EC2 Instance Launch Unsuccessful" && alert.detail.StatusMessage.contains("Spot")
    target: ${alert.account}
    with: { group: "${alert.detail.AutoScalingGroupName}", region: "${alert.region}" }
    start: propose

steps:
  - assert: 'params.group == "" ? params.nodePool.hasValue() && params.cluster.hasValue() : !params.nodePool.hasValue()'
    message: Specify either "group", or "nodePool" and "cluster".
  - id: pool
    title: Allow On-Demand in the NodePool after approval, and end the run
    when: params.nodePool.hasValue()
    target: ${params.cluster.value()}
    run: spot-node-pool-widen
    with: { name: "${params.nodePool.value()}" }

  # Check the group.
  - { id: group, run: group-state, with: { group: "${params.group}" } }
  - { id: launch, run: group-launch-error, with: { group: "${params.group}" } }
  - set: { missing: steps.group.desired - steps.group.serving }
  - when: vars.missing <= 0
    finish: { outcome: no-action, message: "${params.group} has all the instances that it wants." }
  - when: steps.group.nodeGroup != "" || steps.group.onDemand == 100 || !steps.launch.error.matches("Spot|Unfulfillable")
    finish:
      outcome: handed-over
      message: >-
        ${params.group} lacks ${vars.missing}. Its last launch failed with: ${listed(steps.launch.error, "nothing")}.
        ${steps.group.nodeGroup != "" ? "EKS cannot change the capacity type of a node group: enlarge or add one of On-Demand"
        : "That is not about Spot, or the group has no mixed instances policy with Spot: run asg-scale-recover"}.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Launch On-Demand instances in ${params.group} for a while
      finding:
        object: ${params.group}
        harm: ${params.group} lacks ${vars.missing} of its desired capacity of ${steps.group.desired}.
        cause: AWS has too few Spot instances for the Auto Scaling group ${params.group}.
        evidence:
          - ${steps.launch.error}
        advice: Check whether it can take more instance types and zones, which makes this rarer.
        before: ${steps.group.onDemand} % On-Demand
        after: 100 % On-Demand
      message: >-
        ${params.group} lacks ${vars.missing} of ${steps.group.desired}, since Spot is short: ${steps.launch.error} It would
        launch 100 % On-Demand instead of ${steps.group.onDemand} % for a while. Check whether it can take more instance
        types and zones, which makes this rarer.
  - assert: vars.missing <= params.maxMissing
    message: ${params.group} lacks ${vars.missing}. If you can pay for so many On-Demand, raise maxMissing.

  # One approval covers the change and its end.
  - id: fallBack
    title: Launch On-Demand for a while
    gate: >-
      Let ${params.group} launch only On-Demand for ${counted(params.keepFor.getHours(), "hour")}? It lacks ${vars.missing} now, and may
      grow to ${steps.group.most}. On-Demand often costs three times as much as Spot.
    lock: spot/${params.group}
    steps:
      - id: onDemand
        title: Set the share of On-Demand to 100 %
        action: aws.call
        with: { service: autoscaling, operation: UpdateAutoScalingGroup,
                params: { autoScalingGroupName: "${params.group}",
                          mixedInstancesPolicy: { instancesDistribution: { onDemandPercentageAboveBaseCapacity: 100 } } } }
        undo: { none: The share is restored however the run ends. }
      - { id: full, run: group-fills, with: { group: "${params.group}" } }
      - wait: ${params.keepFor}
    finally:
      - id: spotAgain
        title: Launch Spot again
        action: aws.call
        with: { service: autoscaling, operation: UpdateAutoScalingGroup,
                params: { autoScalingGroupName: "${params.group}", mixedInstancesPolicy: { instancesDistribution: {
                          onDemandPercentageAboveBaseCapacity: "${steps.group.onDemand}" } } } }
  - finish:
      outcome: done
      message: ${params.group} launches Spot again. An instance refresh replaces the On-Demand ones sooner.
