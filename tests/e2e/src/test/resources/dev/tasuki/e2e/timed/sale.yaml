runbook: sale
title: Scale up for a sale
target: cluster
parameters:
  name: { type: name }
steps:
  - id: sale
    gate: { ask: Scale up for the sale?, for: 2h }
    steps:
      - id: instances
        title: Add instances
        verify: { none: The sale shows it. }
        aws.call:
          service: autoscaling
          operation: UpdateAutoScalingGroup
          params: { autoScalingGroupName: "${params.name}", desiredCapacity: 3, maxSize: 9 }
        undo:
          - id: fewerInstances
            aws.call:
              service: autoscaling
              operation: UpdateAutoScalingGroup
              params: { autoScalingGroupName: "${params.name}", desiredCapacity: 1, maxSize: 5 }
      - id: pods
        title: Add pods
        verify: { none: The sale shows it. }
        kubernetes.patch: { kind: Deployment, namespace: shop, name: "${params.name}", patch: { spec: { replicas: 8 } } }
        undo:
          - id: back
            steps:
              - id: fewerPods
                kubernetes.patch: { kind: Deployment, namespace: shop, name: "${params.name}", patch: { spec: { replicas: 3 } } }
