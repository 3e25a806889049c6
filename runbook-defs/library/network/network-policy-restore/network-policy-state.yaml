block: network-policy-state
title: Find the NetworkPolicy to set back or to remove
summary: Without a name, it picks the policy that was created or edited last, if that was recent. It never picks a quarantine policy.
parameters:
  namespace: { type: name, description: Its namespace }
  policy: { type: string, description: Its name; empty for the one that was written last }
  saved: { type: text, max: 8000, description: The spec that it should have as JSON; empty if it should not exist }
  recent: { type: duration, description: A policy that was created or edited within this time is suspected }
steps:
  - id: all
    action: kubernetes.list
    with: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, namespace: "${params.namespace}" }
  - set:
      quarantines: >-
        steps.all.items.filter(p, "tasuki.dev/quarantine" in p.?spec.?podSelector.?matchLabels.orValue({}))
        .map(p, string(p.metadata.name))
  - set:
      fitting: >-
        steps.all.items.filter(p, !(p.metadata.name in vars.quarantines) && (params.policy != "" ? p.metadata.name == params.policy
        : timestamp(string(p.metadata.lastEdit.time)) > run.started - params.recent))
  - set: { newest: 'max([""] + vars.fitting.map(p, string(p.metadata.lastEdit.time)))' }
  - set: { found: "vars.fitting.filter(p, p.metadata.lastEdit.time == vars.newest)" }
outputs:
  found: vars.found                       # several if they were written in the same second
  names: steps.all.items.map(p, string(p.metadata.name))
  quarantine: params.policy in vars.quarantines || params.policy.startsWith("tasuki-quarantine-")
  differs: 'params.saved == "" ? size(vars.found) > 0 : !vars.found.exists(p, p.?spec.orValue({}) == json(params.saved))'
