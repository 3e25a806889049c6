guard: mesh-access-differs
title: The policy or Gateway is still not as it should be
parameters:
  namespace: { type: name, description: Its namespace }
  object: { type: string, description: "Its kind and name; without one, the check is skipped" }
  saved: { type: text, max: 8000, description: "The expected spec as JSON; without one, the check is skipped" }
steps:
  - { id: latest, when: 'params.object != ""', run: mesh-access-object, with: { namespace: "${params.namespace}", object: "${params.object}" } }
  - id: still
    assert: params.saved == "" || steps.latest.spec.orValue({}) != json(params.saved)
    message: ${params.object} has the saved spec already.
