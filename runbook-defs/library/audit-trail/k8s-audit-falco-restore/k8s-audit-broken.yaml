guard: k8s-audit-broken
title: A log is still off, or a pod of Falco still fails
parameters:
  logs: { type: list, of: string, description: The logs that must be on }
  namespace: { type: name, description: Namespace of Falco }
  falco: { type: name, description: Its DaemonSet }
steps:
  - { id: latest, run: k8s-audit-state, with: { logs: "${params.logs}", namespace: "${params.namespace}", falco: "${params.falco}" } }
  - { id: broken, assert: steps.latest.broken, message: "The logs are on again, and Falco runs." }
