guard: pod-not-quarantined
title: The pod is still there, and not in quarantine
parameters:
  namespace: { type: name, description: Its namespace }
  pod: { type: name, description: Name of the pod }
steps:
  - { id: suspect, title: Read the pod, action: kubernetes.get,
      with: { kind: Pod, namespace: "${params.namespace}", name: "${params.pod}" } }
  - id: free
    assert: '!("tasuki.dev/quarantine" in steps.suspect.labels)'
    message: ${params.pod} is in quarantine already.
