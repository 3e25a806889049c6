runbook: gitops-fix
title: Fix a fault in Git, so that Argo CD or Flux keeps the fix
category: ci-cd
owner: "@platform-sre"
summary: >-
  Renders the application to find the commit at which the faulty field took its bad value, and opens a pull request with
  the smallest edit that restores the field. If no commit is to blame, it sets the new value at the place that makes the
  field. It pushes the branch and opens the pull request before any approval. The approval shows the rendered difference
  and the other applications that change. It then merges as the rules of the branch allow, and ends when the fix is
  synced and the harm is gone. The repository must be declared in tasuki.yml. What cannot be rendered or proved is handed
  over. If the fix cannot wait for Git, use release-rollback or pod-oom-eviction-recover with "urgent".
symptoms:
  - a bad commit was synced by Argo CD or Flux
  - a change in the cluster is reverted by GitOps
  - revert a commit in the deployment repository
# Changes: BEFORE ANY APPROVAL, it pushes one commit to a new branch tasuki/ID and opens a pull request, which may
#          start the repository's CI. After approval, it merges that and has Argo CD or Flux fetch it. If needed, it
#          syncs an Application without auto-sync, restarts pods that still have the old value, and deletes a pod that
#          blocks a StatefulSet.
# Asks:    once before the merge, and again before a sync, a restart or a deletion. If the new value is only a
#          suggestion, a form asks for it before the push.
# Refuses: before the push, a cause that no commit would fix, a repository that tasuki.yml does not declare, an edit
#          that does not render the right value, and a rollback across a schema change or to an image that is gone from
#          ECR. It does not merge a conflict, and holds the run if a new memory limit fits no node.
# Undoes:  the pull request and the branch, if the approval is denied or the fault goes away first. A merge stays.
target: cluster
max-duration: 16d                         # reviews may take days
premise:                                  # checked again after approval; if false, the pull request is closed
  - workload-has-cause: { namespace: "${params.namespace}", workload: "${params.workload}" }
parameters:
  namespace: { type: name, description: Its namespace }
  workload:
    type: string
    default: ""
    pattern: ((Deployment|StatefulSet|DaemonSet|Pod|Job|CronJob|Service|Ingress|PodDisruptionBudget)/[-a-z0-9.]+)?
    description: "What fails, such as Service/api, Deployment/api or Pod/NAME; empty for the whole namespace"
  only: { type: string, default: "", max: 320, description: "Fix only the cause in this object, such as Service/api" }
  wholeCommit: { type: bool, default: false, description: Revert all of the faulty commit instead of making the smallest edit }
  argoNamespace: { type: name, default: argocd, description: Where Argo CD runs }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the cause must stay gone }

preflight:
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - id: gone
    when: run.mode != "diagnose" && steps.why.clear
    finish: { outcome: no-action, finding: true, message: "The fault is already gone, so nothing was changed." }
  - set:                                  # the causes that lie in a manifest which Argo CD or Flux deploys
      causes: >-
        steps.why.causes.filter(c, c.related && params.only in ["", c.object, c.fix.object]
        && c.managedBy.tool in ["argocd", "flux"]
        && (c.fix.action in ["roll-back", "set-field", "raise-memory", "raise-cpu", "raise-quota"]
        || c.kind == "config-changed" && c.object.startsWith("ConfigMap/")))
  - id: nothing
    when: size(vars.causes) == 0
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}",
              message: No cause was found that a commit would fix. }
  - set: { cause: "vars.causes[0]", fix: "vars.causes[0].fix" }
  - set:
      revertsConfigMap: vars.fix.action == "manual"     # only Git knows what it held before the edit
      replacesPods: vars.fix.action in ["roll-back", "raise-memory", "raise-cpu"]
      objectNamespace: 'vars.fix.namespace != "" ? vars.fix.namespace : vars.cause.namespace'
      object: 'vars.fix.object != "" ? vars.fix.object : vars.cause.object'
  - id: trace
    title: Find the commit, and how to fix it in Git
    action: git.trace
    with:
      namespace: ${vars.objectNamespace}
      object: ${vars.object}
      action: '${vars.revertsConfigMap ? "set-field" : vars.fix.action}'
      field: '${vars.revertsConfigMap ? "/data" : vars.fix.field}'
      container: ${vars.fix.container}
      toRevision: ${vars.fix.toRevision}
      value: ${vars.fix.after}
      argoNamespace: ${params.argoNamespace}
      cause: ${vars.cause.kind}
    evidence: The faulty commit and the planned fix

decide:
  - id: byHand                            # says where to edit, and offers a fix in the cluster if one would stay
    when: steps.trace.way != "git"
    finish: { outcome: handed-over, finding: true, offer: "${steps.trace.offer}", message: "${steps.trace.origin.en}" }
  - set:
      edit: steps.trace.fix
      whole: params.wholeCommit && steps.trace.fix.revert != ""
      nearest: steps.trace.nearest        # the Application, Kustomization or HelmRelease of the object
      deployer: steps.trace.deployer      # the same, or the parent whose file is edited
      inParent: steps.trace.deployer != steps.trace.nearest
      inGenerator: steps.trace.deployer.kind == "ApplicationSet"    # it looks for new commits only by itself
      below: 'steps.trace.nearest.kind == "Application" ? steps.trace.nearest.namespace + "/" + steps.trace.nearest.name : ""'
      branch: '"tasuki/" + uuid(run.id + string(run.started))'
      memoryLimitMi: 'vars.fix.action == "raise-memory" ? int(quantity(vars.fix.after)) / 1048576 : 0'
      workload: >-                        # the workload that needs new pods; empty for none
        vars.replacesPods ? vars.object
        : vars.revertsConfigMap && vars.cause.workload.matches("^(Deployment|StatefulSet|DaemonSet)/")
        ? vars.cause.workload : vars.fix.thenRestart
  - id: before
    title: Read the workload, its pods and its releases
    when: vars.workload != ""
    action: kubernetes.workload
    with: { namespace: "${vars.objectNamespace}", of: "${vars.workload}", toRevision: "${vars.fix.toRevision}" }
    keep:
      revision: result.release.revision
      images: result.release.previousImages
      forwardOnly: result.release.forwardOnly
  - id: checks
    when: vars.fix.action == "roll-back"
    run: release-checks
    with: { images: "${steps.before.images.orValue([])}", forwardOnly: "${steps.before.forwardOnly.orValue(false)}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Fix ${vars.object} in Git
      finding: true
      message: >-
        ${steps.trace.origin.en} This run would fix it by a pull request to ${vars.edit.base} of
        ${vars.edit.repository}. ${steps.trace.note.en}

act:
  - id: form
    title: Confirm the value
    when: vars.edit.revert == "" && vars.fix.action == "set-field" && !vars.fix.known
    ask:
      who: ["@owner"]
      text: >-
        The value for ${vars.edit.field} in ${vars.edit.file} is a suggestion, not a recorded earlier value. Check it,
        and correct it if necessary.
      fields:
        value: { type: string, min: 1, max: 200, default: "${vars.edit.to}", description: The value to set }
      within: 1h
  - set:
      newValue: steps.form.value.orValue(vars.edit.to)
      evidence: >-                        # without the commit, which the trace names
        translated(vars.cause.evidence.filter(e, e.en != steps.trace.origin.en).map(e, e.en))
  - set:
      grounds: >-                         # why the cause is believed, for approvers and reviewers
        translated([vars.cause.summary.en, vars.cause.basis.en].filter(s, s != "")
        + vars.evidence.en.map(s, size(s) > 300 ? s.substring(0, 299) + "…" : s))
  - lock: git/${vars.objectNamespace}/${vars.object}
    steps:
      # Propose. These two steps need no approval, and leave the deployed branch as it is.
      - id: commit
        title: Commit the fix to a new branch
        action: git.commit
        with: { repository: "${vars.edit.repository}", base: "${vars.edit.base}", branch: "${vars.branch}",
                revert: "${vars.edit.revert}", file: "${vars.edit.file}", field: "${vars.edit.field}",
                from: "${vars.edit.from}", to: "${vars.newValue}", at: "${vars.edit.at}",
                splices: "${vars.edit.splices.filter(s, !vars.whole)}", exclusions: "${vars.edit.exclusions}",
                subject: '${vars.whole ? "" : vars.edit.subject}' }
      - id: request
        title: Open a pull request
        action: git.open-pull-request
        with:
          repository: ${vars.edit.repository}
          base: ${vars.edit.base}
          branch: ${vars.branch}
          title: ${steps.commit.subject}
          body: |-
            ${vars.object} in ${vars.objectNamespace} on ${target.name}, run ${run.id}.
            ${vars.grounds.en.join("\n")}
            ${steps.trace.origin.en}

      # Merge, after approval.
      - set:
          reasons: >-                     # a long question is cut, so the note with its warnings comes first
            translated(([steps.trace.note.en, steps.trace.origin.en] + vars.grounds.en).filter(s, s != "").join(" "))
          valueChange: >-                 # the difference that approvers see hides the value of a variable
            vars.edit.revert == "" ? vars.edit.from + " → " + vars.newValue : ""
      - id: running
        title: Check whether a running sync would block the fix
        when: "!vars.inGenerator"
        action: gitops.status
        with: { kind: "${vars.deployer.kind}", namespace: "${vars.deployer.namespace}", name: "${vars.deployer.name}",
                repository: "${vars.edit.repository}", base: "${vars.edit.base}", below: "${vars.below}" }
        on-failure: continue
      - id: fix
        title: Merge the fix
        gate: >-
          Merge the pull request ${steps.request.url} into ${vars.edit.base}, for ${vars.deployer.kind}
          ${vars.deployer.name} to deploy?${vars.valueChange == "" ? "" : " It changes the value: " + vars.valueChange + "."}${vars.whole ? " As asked, this run reverts the whole commit instead." : ""}
          ${vars.reasons.en}
        guards:
          - memory-fits: { limitMi: "${vars.memoryLimitMi}", moreMi: 0 }
        steps:
          - id: soon
            title: Check that the pull request can be merged
            action: git.pull-request
            with: { repository: "${vars.edit.repository}", base: "${vars.edit.base}", branch: "${vars.branch}" }
            until: result.state != "waiting"
            status: ${result.summary.en}
            every: 5s
            within: 2m
            on-timeout: continue
          - id: tell
            title: Tell the owner what the pull request waits for
            when: steps.soon.state == "waiting"
            action: people.notify
            with: { to: ["@owner"], text: "${steps.soon.summary.en}", ja: "${steps.soon.summary.ja}" }
            on-failure: continue
          - id: reviewed
            title: Wait for the required reviews and checks
            action: git.pull-request
            with: { repository: "${vars.edit.repository}", base: "${vars.edit.base}", branch: "${vars.branch}" }
            until: result.state != "waiting"
            status: ${result.summary.en}
            every: '${unlessBrief(params.steady, "1m")}'
            within: 14d
          - id: stuck
            when: steps.reviewed.state in ["stuck", "closed"]
            finish: { outcome: handed-over, message: "${steps.reviewed.summary.en} ${vars.object} is not fixed." }
          - id: needed
            title: The branch still needs the fix
            assert: steps.reviewed.state != "needless"
            message: ${steps.reviewed.summary.en} Nothing was merged.
          - id: merge
            title: Merge the pull request
            action: gitops.merge
            with: { repository: "${vars.edit.repository}", base: "${vars.edit.base}", branch: "${vars.branch}",
                    kind: "${vars.nearest.kind}", namespace: "${vars.nearest.namespace}", name: "${vars.nearest.name}",
                    faults: "${vars.edit.faults}" }
            timeout: 1d                   # a push after the approval starts the reviews again
            undo: { none: Reverting the fix would deploy the fault again. }
          - id: unblock
            title: A running sync would block the fix
            when: size(steps.running.blocking.orValue([])) > 0
            run: blocking-syncs-end
            with: { syncs: "${steps.running.blocking.orValue([])}", kind: "${vars.deployer.kind}", namespace: "${vars.deployer.namespace}",
                    name: "${vars.deployer.name}", repository: "${vars.edit.repository}", base: "${vars.edit.base}",
                    commit: "${steps.merge.commit}", below: "${vars.below}" }

      # Deploy.
      - id: refresh
        title: Have the new commit fetched
        when: "!vars.inGenerator"
        action: gitops.refresh
        with: { kind: "${vars.deployer.kind}", namespace: "${vars.deployer.namespace}", name: "${vars.deployer.name}" }
        on-failure: continue              # the controller fetches by itself within minutes
      - id: synced
        when: "!vars.inGenerator"
        run: commit-deployed
        with: { kind: "${vars.deployer.kind}", namespace: "${vars.deployer.namespace}", name: "${vars.deployer.name}",
                byItself: "${vars.deployer.syncsByItself}", repository: "${vars.edit.repository}",
                base: "${vars.edit.base}", commit: "${steps.merge.commit}", below: "${vars.below}",
                object: "${vars.object}" }
      - id: child
        title: Have the fix passed on by the parent
        when: vars.inParent
        steps:
          - id: refreshChild
            title: Have the new settings read
            action: gitops.refresh
            with: { kind: "${vars.nearest.kind}", namespace: "${vars.nearest.namespace}", name: "${vars.nearest.name}" }
            on-failure: continue
          - id: syncChild
            title: Sync the Application
            when: '!vars.nearest.syncsByItself && vars.nearest.kind == "Application" && !vars.inGenerator'
            run: argocd-sync-recover
            with: { namespace: "${vars.nearest.namespace}", application: "${vars.nearest.name}" }
          - id: arrived
            title: Wait until the cluster has the fix
            action: gitops.fix-status
            with: { faults: "${vars.edit.faults}" }
            until: result.arrived
            status: ${result.summary.en}
            every: 5s
            within: 20m
  - id: pods
    title: Make sure that the pods have the fix
    when: vars.workload != ""
    lock: workload/${vars.objectNamespace}/${vars.workload}
    steps:
      - id: after
        title: Check whether the fix replaces the pods
        action: kubernetes.workload
        with: { namespace: "${vars.objectNamespace}", of: "${vars.workload}" }
        keep: { revision: result.release.revision, observed: result.observed }
        until: result.observed
        every: 5s
        within: 2m
      - id: restart
        when: "!vars.replacesPods && steps.after.revision == steps.before.revision.orValue(-1)"
        gate: The fix is synced, but the pods of ${vars.workload} still have the old value. Restart them?
        run: workload-restart
        with: { namespace: "${vars.objectNamespace}", workload: "${vars.workload}",
                trial: '${min([params.steady, duration("1m")])}' }
      - id: settle
        run: workload-settle
        with: { namespace: "${vars.objectNamespace}", workload: "${vars.workload}", steady: 5s }

verify:
  - id: again
    title: The cause is gone
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep:
      gone: result.causes.all(c, c.kind + c.object != vars.cause.kind + vars.cause.object)
      read: size(result.unread) <= size(steps.why.unread)
      finding: result.finding
    until: result.gone && result.read
    status: ${result.finding.en}
    every: '${unlessBrief(params.steady, "20s")}'
    stable: ${params.steady}
    within: ${params.steady + duration("15m")}
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" }
  - id: fixed
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: The fix of ${vars.object} is merged and synced (${steps.request.url}). ${steps.harm.summary.en}
