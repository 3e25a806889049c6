runbook: sample
target: account
steps:
  - id: grow
    gate: { ask: "Add instances?", for: 2h }
    verify: { none: The sale shows it. }
    aws.call: { service: autoscaling, operation: UpdateAutoScalingGroup, params: { autoScalingGroupName: web, desiredCapacity: 8 } }
    undo:
      - id: back
        aws.call: { service: autoscaling, operation: UpdateAutoScalingGroup, params: { autoScalingGroupName: web, desiredCapacity: 2 } }
