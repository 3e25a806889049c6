guard: network-policy-differs
title: The NetworkPolicy is still not as it should be
parameters:
  namespace: { type: name, description: Its namespace }
  policy: { type: string, description: As in network-policy-state }
  saved: { type: text, max: 8000, description: As in network-policy-state }
  recent: { type: duration, description: As in network-policy-state }
steps:
  - id: latest
    run: network-policy-state
    with: { namespace: "${params.namespace}", policy: "${params.policy}", saved: "${params.saved}", recent: "${params.recent}" }
  - id: still
    assert: steps.latest.differs
    message: Someone has fixed the policy in ${params.namespace} meanwhile.
