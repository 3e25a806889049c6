block: argocd-history
title: Read the current and previous releases of an Argo CD Application
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
steps:
  - id: application
    action: kubernetes.get
    with:
      { apiVersion: argoproj.io/v1alpha1, kind: Application, namespace: "${params.namespace}", name: "${params.application}" }
    keep:
      phase: result.?status.?operationState.?phase.orValue("Succeeded")
      history: >-
        result.?status.?history.orValue([]).map(h, {"id": h.id, "at": h.deployedAt,
        "what": dyn([h.?revision.orValue(""), h.?revisions.orValue([]), h.?source.orValue({}), h.?sources.orValue([])])})
  - id: idle
    assert: size(steps.application.history) > 0 && !(steps.application.phase in ["Running", "Terminating"])
    message: Argo CD is still syncing ${params.application}, or never has. Wait, or terminate the sync.
  - set: { last: "steps.application.history[size(steps.application.history) - 1]" }
  - set: { other: "max([-1] + steps.application.history.filter(h, h.what != vars.last.what).map(h, int(h.id)))" }
outputs:
  present: int(vars.last.id)
  at: timestamp(string(vars.last.at))
  # -1 where a responder has to choose: a failed sync is not in the history, and the entry before a rollback is the bad one.
  previous: >-
    steps.application.phase != "Succeeded"
    || steps.application.history.exists(h, h.what == vars.last.what && int(h.id) < vars.other) ? -1 : vars.other
