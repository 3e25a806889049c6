guard: deployment-runs
title: The Deployment exists and is not scaled to zero
parameters:
  namespace: { type: name, description: Its namespace }
  name: { type: name, description: Its name }
steps:
  - id: deployment
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
  - assert: steps.deployment.replicas > 0
    message: ${params.namespace}/${params.name} is scaled to zero.
