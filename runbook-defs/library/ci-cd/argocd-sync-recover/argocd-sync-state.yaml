block: argocd-sync-state
title: Read how an Application differs from Git, and why
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
steps:
  - id: app
    action: kubernetes.get
    with: { kind: Application, apiVersion: argoproj.io/v1alpha1, name: "${params.application}", namespace: "${params.namespace}" }
    keep:
      management: string(result.?cluster.orValue(""))   # empty if the target itself holds the Application
      sync: string(result.?status.?sync.?status.orValue("Unknown"))
      revision: string(result.?status.?sync.?revision.orValue(""))
      revisions: result.?status.?sync.?revisions.orValue([]).map(r, string(r))
      phase: string(result.?status.?operationState.?phase.orValue(""))
      since: result.?status.?operationState.?startedAt.optMap(t, timestamp(string(t))).orValue(now)
      says: string(result.?status.?operationState.?message.orValue(""))
      errors: >-
        result.?status.?conditions.orValue([]).filter(c, c.type in ["ComparisonError", "InvalidSpecError", "UnknownError"])
        .map(c, string(c.message))
      paused: result.?spec.?syncPolicy.?automated.?enabled.orValue(true) == false
      pausedByTasuki: result.?metadata.?annotations[?"tasuki.dev/autosync-paused-by"].hasValue()
      differing: >-
        result.?status.?resources.orValue([]).filter(r, r.?status.orValue("") == "OutOfSync")
        .map(r, string(r.kind) + "/" + string(r.name))
      surplus: >-
        result.?status.?resources.orValue([]).filter(r, r.?requiresPruning.orValue(false) == true && r.?hook.orValue(false) != true)
        .map(r, string(r.kind) + "/" + string(r.name))
outputs:
  app: steps.app
  behind: steps.app.sync != "Synced" || steps.app.phase in ["Running", "Failed", "Error"]
