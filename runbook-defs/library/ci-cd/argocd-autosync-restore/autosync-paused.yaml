guard: autosync-paused
title: The auto-sync is still paused
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
steps:
  - id: latest
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Application, name: "${params.application}", namespace: "${params.namespace}" }
    keep: { paused: "result.?spec.?syncPolicy.?automated.?enabled.orValue(true) == false" }
  - { id: paused, assert: steps.latest.paused, message: "The auto-sync of ${params.application} is no longer paused." }
