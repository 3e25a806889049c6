block: argocd-roll-back
title: Roll an Application of Argo CD back
summary: After one approval, pauses auto-sync and restores an earlier history entry. Nothing is pruned.
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
  from: { type: int, description: The present entry of its history }
  to: { type: int, description: The entry to go back to }
  serving: { type: int, optional: true, description: How many pods of the checked workload serve }
steps:
  - id: both
    title: Roll the Application back
    gate: >-
      Roll the whole Application ${params.application} back from ${params.from} to ${params.to}? Auto-sync stays paused.
      Schema version and images were checked only for the previous revision of one workload. They are NOT checked
      for the other workloads of the Application, or for an older release. Serving pods at stake:
      ${params.serving.hasValue() ? string(params.serving.orValue(0)) + " of that workload, and " : ""}those of every workload that changes.
      No fresh pod is tried first; only their rollout strategies protect them.
    guards:
      - argocd-unchanged: { namespace: "${params.namespace}", application: "${params.application}", id: "${params.from}" }
    steps:
      - id: pause
        title: Pause Argo CD's auto-sync
        action: argocd.pause-autosync
        with: { namespace: "${params.namespace}", application: "${params.application}" }
      - id: back
        title: Deploy the earlier release
        action: argocd.rollback
        with: { namespace: "${params.namespace}", application: "${params.application}", id: "${params.to}" }
        undo:
          - id: forward
            title: Deploy the later release again
            action: argocd.rollback
            with: { namespace: "${input.namespace}", application: "${input.application}", id: "${params.from}" }
