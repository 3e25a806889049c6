block: claim-released
title: Wait until the pods have released a claim
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
steps:
  - id: unused
    title: No pod has the claim
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", limit: 5000 }
    keep: { users: "result.items.filter(p, params.claim in p.claims).map(p, p.name)" }
    until: size(result.users) == 0
    status: 'pods that have the claim: ${listed(result.users, "none")}'
    every: 5s
    within: 10m
