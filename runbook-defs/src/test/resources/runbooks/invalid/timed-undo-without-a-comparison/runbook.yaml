runbook: sample
target: cluster
steps:
  - id: grow
    gate: { ask: "Add instances?", for: 2h }
    verify: { none: The sale shows it. }
    aws.call: { service: autoscaling, operation: UpdateAutoScalingGroup, params: { autoScalingGroupName: web, desiredCapacity: 8 } }
    undo:
      - id: group
        steps:
          - id: compared
            aws.call: { service: autoscaling, operation: UpdateAutoScalingGroup, params: { autoScalingGroupName: web, desiredCapacity: 2 } }
          - id: unread
            aws.call: { service: ec2, operation: CreateTags, params: { resources: [i-1], tags: [{ key: sale, value: over }] } }
      - id: present
        kubernetes.rollout-status: { kind: Deployment, namespace: shop, name: api }
      - id: knownLate
        kubernetes.scale: { kind: Deployment, namespace: shop, name: web, replicas: "${steps.present.desired}" }
      - id: byHand
        people.task: { text: Take the banner down., who: ["@sre"] }
