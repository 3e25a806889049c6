runbook: release-rollback
title: Roll back a bad release
category: ci-cd
owner: "@platform-sre"
summary: >-
  After approval, restores the previous release. Under Argo CD the whole Application is rolled back, and its auto-sync stays
  paused. Otherwise only the pod template is rolled back, not ConfigMaps or Helm's record. It refuses if the old image is
  gone from ECR, or if the templates differ in the annotation tasuki.dev/schema-version. You must revert the release in Git
  yourself; under Flux that is the only way. See also argo-rollout-abort and pipeline-stage-rollback.
symptoms: [errors since the last deployment, rollout is stuck, bad release, Argo CD application is degraded]
target: cluster
max-duration: 45m
premise:                                  # checked again after approval; if false, the run ends
  - release-still-out:
      { namespace: "${params.namespace}", workload: "${params.workload}", toRevision: "${params.toRevision}",
        onlyIfStuck: "${params.onlyIfStuck}" }
parameters:
  namespace: { type: string, default: "", max: 63, description: Its namespace; not needed for Application/NAME }
  workload:
    type: string
    pattern: (Deployment|StatefulSet|DaemonSet|Application)/[-a-z0-9.]+
    description: Such as Deployment/api, or Application/NAME of Argo CD
  toRevision: { type: int, default: 0, min: 0, max: 1000000, description: The revision to go back to; 0 for the release before }
  argoId: { type: int, optional: true, min: 0, max: 1000000, description: Under Argo CD the id in its history to go back to }
  argoNamespace: { type: name, default: argocd, description: Where Argo CD runs }
  recent: { type: duration, default: 2h, min: 1m, max: 30d, description: A release within this time is suspected as the cause }
  onlyIfStuck: { type: bool, default: false, description: Do nothing if the rollout has completed }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  burnRate: { type: text, default: "", description: PromQL that must stay under 1 afterwards }
  steady: { type: duration, default: 15m, min: 5s, max: 1h, description: How long it must stay healthy }
triggers:
  - source: any
    when: alert.failure == "rollout-stuck" || alert.name == "ErrorBudgetBurn" && alert.object.workload.startsWith("Deployment/")
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.workload}",
            onlyIfStuck: '${alert.name != "ErrorBudgetBurn"}' }
    start: propose
  - source: any
    when: alert.failure == "argocd-unhealthy"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.?namespace}", workload: "Application/${alert.object.application}", onlyIfStuck: true }
    start: propose

preflight:
  - id: app
    title: Read the workload, its pods and its releases
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}", toRevision: "${params.toRevision}" }
  - set:
      name: steps.app.workload
      space: listed(params.namespace, steps.app.namespace)
      release: steps.app.release
      byArgo: steps.app.managedBy.tool == "argocd"
      argoIn: 'steps.app.managedBy.namespace != "" ? steps.app.managedBy.namespace : params.argoNamespace'
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${vars.space}", of: "${vars.name}", recent: "${params.recent}" }
  - id: history
    when: vars.byArgo
    run: argocd-history
    with: { namespace: "${vars.argoIn}", application: "${steps.app.managedBy.name}" }
  - id: proof
    title: Save logs, manifest and events as evidence
    when: steps.app.fault.pod != ""
    run: workload-evidence
    with: { namespace: "${vars.space}", pod: "${steps.app.fault.pod}" }

decide:
  - set:                                  # ids of Argo CD's history, or else revisions of the workload
      from: steps.history.present.orValue(vars.release.revision)
      to: "vars.byArgo ? params.argoId.orValue(size(vars.release.passedOver) > 0 ? -1 : steps.history.previous.orValue(-1)) : vars.release.previous"
      at: steps.history.at.orValue(vars.release.at)
      blamed: steps.why.causes.exists(c, c.fix.action == "roll-back" && c.fix.object == vars.name && c.fix.namespace == vars.space)
      named: params.toRevision > 0 || params.argoId.hasValue()
  - id: well
    when: params.onlyIfStuck && steps.app.done
    finish: { outcome: no-action, message: "${vars.name} has rolled out after all." }
  - id: notBlamed                         # being recent is no evidence
    when: run.mode == "diagnose" && !vars.blamed && !vars.named
    finish: { outcome: handed-over, message: '${steps.why.finding.en} No evidence ties a failure to the present release of ${vars.name}. If you know better, execute this runbook.',
              next: workload-diagnose, with: { namespace: "${vars.space}", workload: "${vars.name}" } }
  - id: elsewhere
    when: steps.app.managedBy.tool in ["flux", "controller"]
    finish: { outcome: handed-over, message: '${steps.app.managedBy.tool} ${steps.app.managedBy.name} would undo a rollback of ${vars.name}.
              Revert the release of ${vars.at} there: ${listed(vars.release.differences.join("; "), "nothing in the pod template")}' }
  - id: known
    assert: >-
      vars.byArgo ? vars.to >= 0 && vars.named == params.argoId.hasValue() : vars.to > 0 && !params.argoId.hasValue()
    message: >-
      It is not clear which revision to roll ${vars.name} back to: that revision is not kept or never worked, or the last change was a
      rollback or a failed sync. Specify it with argoId under Argo CD, and with toRevision otherwise.
  - id: old
    when: "!vars.named && !vars.blamed && vars.at + params.recent < now"
    finish:
      outcome: handed-over
      message: The last release of ${vars.name} was at ${vars.at}, too long ago to suspect it. Check its pods.
      next: pod-crashloop-recover
      with: { namespace: "${vars.space}", workload: "${vars.name}" }
  - id: checks
    run: release-checks
    with: { images: "${vars.release.previousImages}", forwardOnly: "${vars.release.forwardOnly}" }
  - id: finding
    when: run.mode == "diagnose"
    finish: { outcome: done, message: '${steps.why.finding.en} Release ${vars.from} of ${vars.name} was deployed at ${vars.at}. This run would roll back to ${vars.to};
              check whether it migrated data.' }

act:
  - lock: workload/${vars.space}/${vars.name}
    steps:
      - guards:
          - workload-may-roll:
              { namespace: "${vars.space}", workload: "${vars.name}", revision: "${vars.release.revision}", downtime: "${params.downtime}" }
        steps:
          - id: argo
            when: vars.byArgo
            run: argocd-roll-back         # needs approval, pauses auto-sync, rolls back
            with: { namespace: "${vars.argoIn}", application: "${steps.app.managedBy.name}", from: "${vars.from}", to: "${vars.to}",
                    serving: "${steps.app.available}" }
          - id: back
            title: Roll the workload back
            when: "!vars.byArgo"
            gate: >-
              Roll ${vars.name} back from revision ${vars.from}, deployed at ${vars.at}, to ${vars.to}?${vars.blamed ? "" : " The diagnosis ties no failure to it."}
            run: workload-roll-back
            with: { namespace: "${vars.space}", workload: "${vars.name}", from: "${vars.from}", to: "${vars.to}",
                    trial: '${params.steady < duration("1m") ? params.steady : duration("1m")}' }
      - id: settle
        title: Wait until it is healthy; ask before deleting a pod that blocks a StatefulSet
        run: workload-settle
        with: { namespace: "${vars.space}", workload: "${vars.name}", steady: "${params.steady}" }

verify:
  - id: burn
    when: params.burnRate != ""
    run: metric-stays-low
    with: { query: "${params.burnRate}", below: 1.0, steady: "${params.steady}" }
  - id: unchecked
    when: "!steps.burn.checked.orValue(true)"
    finish: { outcome: handed-over,
              message: "${vars.name} runs release ${vars.to}, but its burn rate was NOT checked. Check it, and revert in Git before any sync." }
  - id: harm
    run: harm-is-gone
    with: { namespace: "${vars.space}", workload: "${vars.name}", steady: "${params.steady}" }
  - id: rolledBack
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The pods of ${vars.name} are healthy on release ${vars.to}. ${steps.harm.summary.en} Revert the bad release in Git.
        If Argo CD's auto-sync was paused, switch it on only after that: before, it would deploy the bad release again.
