runbook: argocd-sync-recover
title: Get an Argo CD Application in sync again
category: ci-cd
owner: "@platform-sre"
summary: >-
  After approval, terminates a sync that hangs and syncs exactly the revision that the approvers saw, which overwrites
  manual changes. If the repo server does not respond, it restarts that instead. It prunes only with "prune", at most
  ${limits.maxPruned} objects, and never a claim, volume, namespace or definition. If Tasuki has paused auto-sync,
  it proposes argocd-autosync-restore; if somebody else has, it refuses. To undo a sync, use release-rollback. Credentials, broken manifests and immutable fields
  need manual work.
symptoms:
  - Argo CD sync failed
  - Application is OutOfSync
  - sync hangs at a hook
  - ComparisonError
  - manifest drift
  - what was merged in Git does not reach the cluster
target: cluster
max-duration: 1h
lock: application/${params.namespace}/${params.application}
premise:                                  # checked again after approval; if false, the run ends
  - argocd-sync-behind: { namespace: "${params.namespace}", application: "${params.application}" }
parameters:
  application: { type: name, description: Name of the Application }
  namespace: { type: name, default: argocd, description: Namespace of the Application }
  prune: { type: bool, default: false, description: Also delete resources that are no longer in Git }
  patience: { type: duration, default: 15m, min: 1m, max: 1d, description: A sync that runs longer than this counts as hung }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: "Under 1m, it waits one minute instead of 15 for the harm to end" }
limits:
  maxPruned: { type: int, default: 10, min: 0, max: 50, description: The most objects that one sync prunes }
triggers:
  - source: any
    when: alert.failure == "argocd-sync"
    target: ${alert.object.cluster}
    with: { application: "${alert.object.application}" }
    start: propose

preflight:
  - { id: it, run: argocd-sync-state, with: { namespace: "${params.namespace}", application: "${params.application}" } }

decide:
  - set:
      app: steps.it.app
      hangs: steps.it.app.phase == "Running" && steps.it.app.since + params.patience < now
      repoDown: steps.it.app.errors.exists(e, e.matches("code = (Unavailable|DeadlineExceeded)"))
      wanted: 'steps.it.app.revision != "" ? steps.it.app.revision : steps.it.app.revisions.join(", ")'
  - id: well
    when: '!steps.it.behind || vars.app.phase == "Running" && !vars.hangs'
    finish: { outcome: no-action, message: "${params.application} is in sync, or a sync began less than ${params.patience} ago." }
  - id: byHand
    when: '!vars.repoDown && (size(vars.app.errors) > 0 || vars.wanted == "" || vars.app.says.contains("field is immutable"))'
    finish:
      outcome: handed-over
      message: >-
        Another sync of ${params.application} would not help. Argo CD says: ${listed(vars.app.errors + [vars.app.says], "nothing")}.
        Check the credentials of repository and cluster, and the manifests. An immutable field needs a new object.
  - id: repoElsewhere                     # that repo server also serves other clusters
    when: vars.repoDown && vars.app.management != ""
    finish:
      outcome: handed-over
      message: >-
        Argo CD cannot compare ${params.application}, because its repo server does not respond. To restart that, start
        this runbook on the management cluster ${vars.app.management}.
  - id: findingRepo
    when: run.mode == "diagnose" && vars.repoDown
    finish:
      outcome: done
      fix: Restart argocd-repo-server
      finding:
        object: Application/${params.application}
        cause: 'Argo CD cannot compare ${params.application}: ${vars.app.errors[0]}.'
        advice: It would restart argocd-repo-server. Check whether that runs out of memory, and whether Git answers.
  - id: pausedByTasuki
    when: "!vars.repoDown && vars.app.paused && vars.app.pausedByTasuki"
    finish:
      outcome: handed-over
      message: Tasuki has paused the auto-sync of ${params.application}. It is switched on again when Git no longer has the fault.
      next: argocd-autosync-restore
      with: { namespace: "${params.namespace}", application: "${params.application}" }
  - id: notPaused
    assert: vars.repoDown || !vars.app.paused
    message: The automatic sync of ${params.application} was paused. A sync may bring back a release that was rolled back.
  - id: mayPrune
    assert: >-
      !params.prune || size(vars.app.surplus) <= limits.maxPruned
      && !vars.app.surplus.exists(s, s.matches("^(PersistentVolume(Claim)?|Namespace|CustomResourceDefinition)/"))
    message: 'Prune these manually, because there are many or they may hold data: ${vars.app.surplus.join(", ")}.'
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Sync ${params.application}
      finding:
        object: Application/${params.application}
        cause: ${params.application} is ${vars.app.sync}.
        advice: >-
          It would sync it to ${vars.wanted}. That overwrites these objects, also if someone changed them on purpose:
          ${listed(vars.app.differing, "none")}. No longer in Git: ${listed(vars.app.surplus, "nothing")}. Its last sync:
          ${listed(vars.app.says, "none")}

protect:
  - id: before
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Application, namespace: "${params.namespace}", name: "${params.application}" }
    keep: { uid: 'result.?metadata.?uid.orValue("")' }
    evidence: The Application before any change

act:
  - id: repo
    title: Restart the repo server
    when: vars.repoDown
    gate: Restart argocd-repo-server?
    action: kubernetes.restart
    with: { kind: Deployment, namespace: "${params.namespace}", name: argocd-repo-server }
    undo: { none: A restart cannot be undone. }
  - id: mend
    when: "!vars.repoDown"
    gate: >-
      Sync ${params.application} to ${vars.wanted}? It deletes: ${listed(vars.app.surplus.filter(s, params.prune), "nothing")}.
      It overwrites: ${listed(vars.app.differing.filter(d, !(d in vars.app.surplus)), "nothing")}.
      All serving pods of a workload among these are at stake, and no fresh pod is tried first.
    steps:
      - when: vars.hangs
        steps:
          - id: stop
            title: Terminate the sync that hangs
            action: argocd.terminate
            with: { namespace: "${params.namespace}", application: "${params.application}" }
            undo: { none: The next sync takes its place. }
          - id: stopped
            action: kubernetes.get
            with: { apiVersion: argoproj.io/v1alpha1, kind: Application, namespace: "${params.namespace}", name: "${params.application}" }
            keep: { phase: 'result.?status.?operationState.?phase.orValue("")' }
            until: '!(result.phase in ["Running", "Terminating"])'
            status: 'phase of the sync: ${listed(string(result.phase), "none")}'
            every: 5s
            within: 5m
      - id: sync
        title: Sync the Application
        action: argocd.sync
        with: { namespace: "${params.namespace}", application: "${params.application}", prune: "${params.prune}",
                revision: "${vars.app.revision}", revisions: "${vars.app.revisions}" }
        undo: { none: Use release-rollback to go back. }

verify:
  - id: healthy
    title: Argo CD can compare it, and after a sync it is Healthy
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Application, namespace: "${params.namespace}", name: "${params.application}" }
    keep:
      sync: result.?status.?sync.?status.orValue("Unknown")
      health: result.?status.?health.?status.orValue("Unknown")
      namespace: string(result.?spec.?destination.?namespace.orValue(""))
      here: >-
        result.?cluster.hasValue() || result.?spec.?destination.?server.orValue("").startsWith("https://kubernetes.default.svc")
        || result.?spec.?destination.?name.orValue("") == "in-cluster"
    until: result.sync != "Unknown" && (vars.repoDown || result.health in ["Healthy", "Suspended"])
    status: sync status ${result.sync}, health ${result.health}
    every: 10s
    within: 15m
  - id: harm                              # the alert's expression is also true for other Applications; this one's state was just read
    when: '!vars.repoDown && steps.healthy.sync == "Synced" && steps.healthy.here && steps.healthy.namespace != ""'
    run: harm-is-gone
    with: { namespace: "${steps.healthy.namespace}", workload: "", steady: "${params.steady}", ignore: [alert] }
  - id: mended
    finish:
      outcome: done                       # a restart of the repo server changes no workload of the Application
      verified: '${vars.repoDown ? steps.healthy.sync == "Synced" : steps.harm.gone.orValue(false)}'
      message: >-
        ${params.application} was ${vars.app.sync}, and is ${steps.healthy.sync}. ${steps.harm.summary.optMap(s, s.en).orValue(
        steps.healthy.sync == "OutOfSync" ? "Start again, perhaps with prune=true." : vars.repoDown ? "Argo CD can compare it again."
        : "It names no namespace of this cluster, so check its workloads yourself.")}
