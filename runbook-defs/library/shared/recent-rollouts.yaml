block: recent-rollouts
title: List recent rollouts
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
summary: Finds new revisions of Deployments by their ReplicaSets. A rollback creates no ReplicaSet, so it is not found.
parameters:
  namespace: { type: name, description: The namespace to check }
  window: { type: duration, default: 2h, min: 1m, max: 90d, description: How far to look back }
steps:
  - id: sets
    title: New revisions in ${params.namespace}
    action: kubernetes.list
    with: { kind: ReplicaSet, namespace: "${params.namespace}", limit: 5000 }
    keep:
      sorted: >-
        sort(result.items.filter(s, s.created > run.started - params.window)
        .map(s, string(s.created) + " " + s.owner + " #" + string(s.revision)))
    timeout: 1m
    on-failure: continue
  - set: { all: "steps.sets.sorted.orValue([])" }
outputs:
  changes: "[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].filter(i, i <= size(vars.all)).map(i, vars.all[size(vars.all) - i])"
  latest: 'state.sets != "done" ? "?" : size(vars.all) == 0 ? "-" : vars.all[size(vars.all) - 1]'
