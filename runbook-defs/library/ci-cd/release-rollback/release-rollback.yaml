runbook: release-rollback
title: Roll back a bad release
category: ci-cd
owner: "@platform-sre"
summary: >-
  After approval, restores the previous release. If Argo CD or Flux deploys it from a repository that tasuki.yml declares, it
  proposes gitops-fix instead, unless "urgent" is set. Under Argo CD it pauses auto-sync, provided that the pause would hold, and
  rolls the whole Application back to the sync before the fault; argocd-autosync-restore then ends the pause. Otherwise only the
  pod template is rolled back, not ConfigMaps or Helm's record. It refuses if the old image is gone from ECR, or if the templates
  differ in the annotation tasuki.dev/schema-version. See also argo-rollout-abort and pipeline-stage-rollback.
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
  urgent: { type: bool, default: false, description: Under Argo CD pause auto-sync and roll back without waiting for Git }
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
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${vars.space}", of: '${params.workload.startsWith("Application/") ? "" : vars.name}', recent: "${params.recent}" }
  - set:                                  # the sync of an Application may also have broken a Service or a ConfigMap
      causes: >-
        steps.why.causes.filter(c, c.fix.action == "roll-back" && c.fix.object == vars.name && c.fix.namespace == vars.space
        || params.workload.startsWith("Application/") && c.managedBy == steps.app.managedBy && c.fix.action in ["roll-back", "set-field"])
  - set:
      fix: vars.causes[?0].optMap(c, c.fix)
      blamed: size(vars.causes) > 0       # being recent is no evidence
      named: params.toRevision > 0 || params.argoId.hasValue()
      rolledOut: params.onlyIfStuck && steps.app.done
      offered: >-                         # the table of fixes offers the very change that this runbook makes
        !steps.why.offer.team && vars.causes.exists(c, c.offer == steps.why.offer
        && (c.offer.runbook == "release-rollback"
        || c.offer.runbook == "workload-diagnose" && c.fix.toRevision == vars.release.previous))
  - id: gone                              # a responder who starts it directly may know more than the diagnosis
    when: run.mode != "diagnose" && steps.why.clear && (run.offered && !vars.named || vars.rolledOut)
    finish: { outcome: no-action, finding: true, message: "The fault is already gone, so nothing was changed." }
  - id: proof
    title: Save logs, manifest and events as evidence
    when: steps.app.fault.pod != ""
    run: workload-evidence
    with: { namespace: "${vars.space}", pod: "${steps.app.fault.pod}" }
  - id: other
    when: >-
      run.mode == "diagnose" && !vars.named && !(params.urgent && vars.blamed)
      && (vars.blamed || steps.why.offer.runbook != "") && (!vars.offered || vars.rolledOut)
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: trace
    title: Find the commit, and who would revert a rollback
    when: steps.app.managedBy.tool != "" && !vars.name.startsWith("Pod/")
    action: git.trace
    with: { namespace: "${vars.fix.namespace.orValue(vars.space)}", object: "${vars.fix.object.orValue(vars.name)}",
            action: '${vars.fix.action.orValue("roll-back")}', field: "${vars.fix.field}", value: "${vars.fix.after}",
            toRevision: "${params.toRevision > 0 ? params.toRevision : vars.fix.toRevision.orValue(0)}", argoNamespace: "${params.argoNamespace}",
            cause: '${vars.causes[?0].optMap(c, c.kind).orValue("")}' }
  - set:
      way: steps.trace.way.orValue("direct")
      argoIn: listed(steps.trace.nearest.namespace.orValue(""), listed(steps.app.managedBy.namespace, params.argoNamespace))
      note: translated(steps.trace.note.optMap(n, n.en).orValue(""))
  - id: history
    when: vars.byArgo && steps.trace.nearest.pauseHolds.orValue(false)
    run: argocd-history
    with: { namespace: "${vars.argoIn}", application: "${steps.app.managedBy.name}" }

decide:
  - set:                                  # ids of Argo CD's history, or else revisions of the workload
      from: steps.history.present.orValue(vars.release.revision)
      to: >-
        !vars.byArgo ? vars.release.previous : params.argoId.orValue(size(vars.causes) == 0 || steps.history.previous.orValue(-1) < 0
        ? steps.history.previous.orValue(-1) : steps.trace.nearest.goodSync.orValue(-1))
      at: steps.history.at.orValue(vars.release.at)
  - set:                                  # without blame no pull request is opened, but the pause still ends when these values leave Git
      inGit: >-
        !steps.trace.hasValue() ? "" : vars.blamed ? toJson(steps.trace.fix.value())
        : steps.trace.nearest.goodSync.value() != vars.to ? ""
        : toJson({"repository": dyn(""), "base": dyn(""), "faults": dyn(steps.trace.fix.value().faults)})
  - id: well
    when: vars.rolledOut
    finish: { outcome: no-action, message: "${vars.name} has rolled out after all." }
  - id: database                          # finding a lock ends the run
    when: run.mode == "diagnose" && steps.why.mayBeLock && !vars.named
    run: db-sessions-check
    with: { namespace: "${vars.space}", workload: "${vars.name}" }
  - id: notBlamed                         # a standing approval must not take another cause as the reason for a rollback
    when: >-
      !vars.blamed && !vars.named && (run.mode == "diagnose"
      || run.requester.matches("^(alert|schedule):") && !run.offered && steps.why.causes.exists(c, c.related))
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}",
              message: 'No evidence ties a failure to the present release of ${vars.name}. If you know better, execute this runbook.' }
  - id: inGit
    when: vars.way == "git" && vars.blamed && !((params.urgent || vars.named) && steps.trace.nearest.pauseHolds.orValue(false))
    finish: { outcome: handed-over, finding: true, offer: "${steps.trace.value().offer}",
              message: '${params.urgent ? "A pause would not hold, so the fix has to go through Git." : ""}' }
  - id: elsewhere
    when: 'vars.way == "corrected" && vars.blamed || (vars.byArgo ? !steps.trace.nearest.pauseHolds.orValue(false) : vars.way != "direct")'
    finish: { outcome: handed-over, finding: true, message: "A rollback of ${vars.name} in the cluster would not stay. ${vars.note.en}" }
  - id: known
    assert: >-
      vars.byArgo ? vars.to >= 0 && vars.named == params.argoId.hasValue() : vars.to > 0 && !params.argoId.hasValue()
    message: >-
      It is not clear which revision to roll ${vars.name} back to: that revision is not kept or never worked, the last change was a
      rollback or a failed sync, or the sync that brought the fault is unknown. Specify it with argoId under Argo CD, and with toRevision otherwise.
  - id: old
    when: "!vars.named && !vars.blamed && vars.at + params.recent < now"
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}",
              message: "The last release of ${vars.name} was at ${vars.at}, too long ago to suspect it." }
  - id: checks
    run: release-checks
    with: { images: "${vars.release.previousImages}", forwardOnly: "${vars.release.forwardOnly}" }
  - id: finding
    when: run.mode == "diagnose"
    finish: { fix: '${vars.offered && !vars.named ? steps.why.offer.title.en : fill("Roll {0} back", vars.name)}',
              outcome: done, finding: true, message: 'This run would roll back to ${vars.to} from ${vars.from}, deployed at ${vars.at}
              (${vars.byArgo ? "entries of the history of Application " + steps.app.managedBy.name : "revisions of " + vars.name}). Check whether it migrated data.' }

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
                    serving: "${steps.app.available}", later: "${steps.trace.nearest.laterSyncs.orValue([]).filter(c, vars.blamed)}", object: "${vars.fix.object.orValue(vars.name)}",
                    fix: "${vars.inGit}", steady: "${params.steady}" }
          - id: back
            title: Roll the workload back
            when: "!vars.byArgo"
            gate: >-
              Roll ${vars.name} back from revision ${vars.from}, deployed at ${vars.at}, to ${vars.to}?${vars.blamed ? "" : " The diagnosis ties no failure to it."}
            run: workload-roll-back
            with: { namespace: "${vars.space}", workload: "${vars.name}", from: "${vars.from}", to: "${vars.to}",
                    trial: '${min([params.steady, duration("1m")])}' }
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
    with: { namespace: "${vars.space}", workload: '${params.workload.startsWith("Application/") ? "" : vars.name}', steady: "${params.steady}" }
  - set:
      left: >-
        translated(steps.argo.paused.orValue(false) ? "Auto-sync is paused until Git no longer has the fault; tasuki temporary shows what that waits for."
        : vars.byArgo ? "Revert the bad release at its source." : steps.trace.note.optMap(n, n.en).orValue("Revert the bad release at its source."))
  - id: rolledBack
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The pods of ${vars.name} are healthy on ${vars.byArgo ? "the release of history entry" : "release"} ${vars.to}. ${steps.harm.summary.en} ${vars.left.en}
