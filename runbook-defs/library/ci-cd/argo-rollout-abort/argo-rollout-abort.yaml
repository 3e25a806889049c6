runbook: argo-rollout-abort
title: Abort a bad canary or blue-green update of Argo Rollouts
category: ci-cd
owner: "@platform-sre"
summary: >-
  After approval, aborts the update so that Argo Rollouts sends all traffic to the stable version again. The Rollout
  keeps the bad template and stays Degraded until you revert it in Git. An undo restarts the update. A fully promoted
  update cannot be aborted and needs manual work.
symptoms: [canary returns errors, Argo Rollout is paused on a bad version, blue-green preview is broken]
target: cluster
max-duration: 45m
lock: workload/${params.namespace}/Rollout/${params.rollout}
premise:                                  # checked again after approval; if false, the run ends
  - canary-still-out: { namespace: "${params.namespace}", rollout: "${params.rollout}" }
parameters:
  namespace: { type: name, description: Its namespace }
  rollout: { type: name, description: Name of the Rollout }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the stable version must have all its pods }

preflight:
  - id: rollout
    title: Read the Rollout
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}" }
    keep:
      uid: string(result.?metadata.?uid.orValue(""))
      wanted: int(result.?spec.?replicas.orValue(1))
      updated: int(result.?status.?updatedReplicas.orValue(0))
      fresh: string(result.?status.?currentPodHash.orValue(""))
      stable: string(result.?status.?stableRS.orValue(""))
      aborted: result.?status.?abort.orValue(false) == true
      images: result.?spec.?template.?spec.?containers.orValue([]).map(c, string(c.image))

decide:
  - id: aborted
    when: steps.rollout.aborted
    finish: { outcome: no-action, message: "The update of ${params.rollout} is aborted already. Revert the release in Git." }
  - id: promoted
    when: steps.rollout.stable in ["", steps.rollout.fresh]
    finish:
      outcome: handed-over
      message: >-
        ${params.rollout} has no update in progress, or no stable version to return to. Revert the release in Git, or
        use "kubectl argo rollouts undo".
  - id: stable
    title: Is the stable version still there?
    action: kubernetes.list
    with: { kind: ReplicaSet, namespace: "${params.namespace}", selector: "rollouts-pod-template-hash=${steps.rollout.stable}" }
    keep: { ready: 'result.items.filter(s, s.owner == "Rollout/" + params.rollout).map(s, s.readyReplicas)' }
  - id: kept
    assert: size(steps.stable.ready) == 1
    message: The ReplicaSet of the stable version of ${params.rollout} is gone. Revert the release in Git.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Abort the update of ${params.rollout}
      message: >-
        ${params.rollout} runs ${counted(steps.rollout.updated, "pod")} of the new version (${listed(steps.rollout.images, "of a
        workloadRef")}), and ${counted(steps.stable.ready[0], "Ready pod")} of the stable one, of ${steps.rollout.wanted} wanted. It would
        abort the update. Check its AnalysisRuns, and whether the new version has migrated data.

protect:
  - id: before
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}" }
    evidence: The Rollout before the abort
    keep: { uid: 'string(result.?metadata.?uid.orValue(""))' }
    on-failure: continue                  # an installation may have no store for evidence

act:
  - id: abort
    title: Abort the update
    gate: >-
      Abort the update of ${params.rollout}? All traffic goes back to the stable version, which has
      ${counted(steps.stable.ready[0], "Ready pod")} of ${steps.rollout.wanted} wanted.
    guards:
      - canary-still-out: { namespace: "${params.namespace}", rollout: "${params.rollout}", version: "${steps.rollout.fresh}" }
    action: kubernetes.patch
    with:
      { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}",
        uid: "${steps.rollout.uid}", subresource: status, patch: { status: { abort: true } } }
    undo:
      - id: resume
        title: Restart the update
        action: kubernetes.patch
        with:
          { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}",
            uid: "${steps.rollout.uid}", subresource: status, patch: { status: { abort: false } } }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute"
    run: rollout-abort-track
    wait: false
    with: { namespace: "${params.namespace}", rollout: "${params.rollout}" }
    on-failure: continue

verify:
  - id: serves
    title: The stable version has all its pods
    action: kubernetes.list
    with: { kind: ReplicaSet, namespace: "${params.namespace}", selector: "rollouts-pod-template-hash=${steps.rollout.stable}" }
    keep:
      sets: result.items.filter(s, s.owner == "Rollout/" + params.rollout && s.readyReplicas >= max([1, s.replicas])).map(s, s.name)
      ready: sum([0] + result.items.filter(s, s.owner == "Rollout/" + params.rollout).map(s, s.readyReplicas))
      wanted: sum([0] + result.items.filter(s, s.owner == "Rollout/" + params.rollout).map(s, s.replicas))
    until: size(result.sets) == 1
    status: the stable version has ${result.ready} of ${result.wanted} pods Ready
    every: ${unlessBrief(params.steady, "20s")}
    stable: ${params.steady}
    within: ${params.steady + duration("15m")}
  - id: seen
    title: Argo Rollouts has completed the abort
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}" }
    keep: { aborted: 'result.?status.?abortedAt.hasValue() && result.?status.?abort.orValue(false) == true' }
    until: result.aborted
    status: '${result.aborted ? "the update is aborted" : "Argo Rollouts has not recorded the abort"}'
    every: 5s
    within: 5m
  - id: harm                              # a diagnosis cannot start from a Rollout
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "", steady: "${params.steady}" }
  - id: back
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The stable version of ${params.rollout} serves again. ${steps.harm.summary.en} Revert the release in Git.
