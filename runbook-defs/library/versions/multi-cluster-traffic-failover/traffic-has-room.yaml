guard: traffic-has-room
title: The Deployment that is to take the traffic has enough pods
parameters:
  namespace: { type: name, description: Its namespace }
  deployment: { type: name, description: Its name }
  pods: { type: int, description: How many it needs }
steps:
  - { id: heir, action: kubernetes.get, with: { kind: Deployment, name: "${params.deployment}", namespace: "${params.namespace}" } }
  - id: enough
    assert: steps.heir.availableReplicas >= params.pods
    message: ${params.deployment} has ${steps.heir.availableReplicas} of ${counted(params.pods, "pod")}. An autoscaler or GitOps may have scaled it down.
