block: argocd-roll-back
title: Roll an Application of Argo CD back
summary: After one approval, pauses auto-sync and restores an earlier history entry. Nothing is pruned. A run of its own ends the pause.
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
  from: { type: int, description: The present entry of its history }
  to: { type: int, description: The entry to go back to }
  serving: { type: int, optional: true, description: How many pods of the checked workload serve }
  later: { type: list, of: string, default: [], description: The commits of later syncs that are undone too }
  object: { type: string, default: "", description: The object at fault }
  fix: { type: text, default: "", max: 24000, description: "The fix in Git as JSON, as git.trace gives it; empty for none" }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: "Under 1m, Git is checked every 5 seconds instead of every minute" }
steps:
  - id: both
    title: Roll the Application back
    gate: >-
      Roll the whole Application ${params.application} back from entry ${params.from} of its history to ${params.to}?
      Later syncs that this undoes too: ${listed(params.later, "none")}. Auto-sync is paused, and is restored without another approval
      once Git no longer has the fault, unless a sync would overwrite another change by hand.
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
      - id: ends
        when: steps.pause.changed
        run: autosync-pause-end
        with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${steps.pause.revision}",
                object: "${params.object}", fix: "${params.fix}", steady: "${params.steady}" }
      - id: back
        title: Deploy the earlier release
        action: argocd.rollback
        with: { namespace: "${params.namespace}", application: "${params.application}", id: "${params.to}" }
        undo:
          - id: forward
            title: Deploy the later release again
            action: argocd.rollback
            with: { namespace: "${input.namespace}", application: "${input.application}", id: "${params.from}" }
outputs:
  paused: steps.pause.changed
