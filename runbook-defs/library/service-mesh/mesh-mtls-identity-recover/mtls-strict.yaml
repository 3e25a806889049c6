guard: mtls-strict
title: The namespace still requires mTLS, and a rule contradicts that or it is to be relaxed
parameters:
  namespace: { type: name, description: The namespace of the servers }
  root: { type: name, description: Istio's root namespace }
  relax: { type: bool, description: It is to be relaxed }
steps:
  - { id: latest, run: mtls-state, with: { namespace: "${params.namespace}", root: "${params.root}" } }
  - id: strict
    assert: steps.latest.strict && (params.relax || size(steps.latest.conflicts) > 0)
    message: Someone has changed the policy or the rules of ${params.namespace} meanwhile.
