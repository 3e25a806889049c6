guard: canary-still-out
title: The Argo Rollout still runs its new version alongside the stable one
parameters:
  namespace: { type: name, description: Its namespace }
  rollout: { type: name, description: Name of the Rollout }
  version: { type: string, default: "", description: The hash that the new version must still have; empty for any }
steps:
  - id: latest
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}" }
    keep:
      fresh: string(result.?status.?currentPodHash.orValue(""))
      stable: string(result.?status.?stableRS.orValue(""))
      aborted: result.?status.?abort.orValue(false) == true
  - id: open
    assert: "!steps.latest.aborted && steps.latest.fresh != steps.latest.stable"
    message: The update of ${params.rollout} has been aborted or fully promoted meanwhile.
  - id: same
    assert: params.version in ["", steps.latest.fresh]
    message: Someone has deployed another version of ${params.rollout} meanwhile. Diagnose again.
