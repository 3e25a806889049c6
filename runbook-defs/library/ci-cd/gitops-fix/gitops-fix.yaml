runbook: gitops-fix
title: Fix a fault in Git, so that Argo CD or Flux keeps the fix
category: ci-cd
owner: "@platform-sre"
summary: >-
  Finds the commit that changed the faulty field, and opens a pull request that reverts that commit alone. If no commit is to
  blame, it sets the new value, provided that it stands in exactly one place. After one approval of the difference it merges the
  pull request, once the required reviews and checks allow that. It ends when the fix is synced and the harm is gone. The
  repository must be declared in tasuki.yml. A conflict or a doubt is handed over with file and line. If the fix cannot wait
  for Git, use release-rollback or pod-oom-eviction-recover with "urgent".
symptoms:
  - a bad commit was synced by Argo CD or Flux
  - a change in the cluster is reverted by GitOps
  - revert a commit in the deployment repository
target: cluster
max-duration: 16d                         # reviews may take days
premise:                                  # checked again after approval; if false, the pull request is closed and the run ends
  - workload-has-cause: { namespace: "${params.namespace}", workload: "${params.workload}" }
parameters:
  namespace: { type: name, description: Its namespace }
  workload:
    type: string
    default: ""
    pattern: ((Deployment|StatefulSet|DaemonSet|Pod|Job|CronJob|Service|Ingress|PodDisruptionBudget)/[-a-z0-9.]+)?
    description: "What fails, such as Service/api, Deployment/api or Pod/NAME; empty for the whole namespace"
  only: { type: string, default: "", max: 320, description: "Fix only the cause in this object, such as Service/api" }
  argoNamespace: { type: name, default: argocd, description: Where Argo CD runs }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the cause must stay gone }

preflight:
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - set:
      deployed: >-
        steps.why.causes.filter(c, c.related && params.only in ["", c.object, c.fix.object] && c.managedBy.tool in ["argocd", "flux"]
        && (c.fix.action in ["roll-back", "set-field", "raise-memory", "raise-cpu", "raise-quota"]
        || c.kind == "config-changed" && c.object.startsWith("ConfigMap/")))
  - id: nothing
    when: size(vars.deployed) == 0
    finish: { outcome: handed-over, finding: true, message: "No cause was found that a commit would fix.",
              next: workload-diagnose, with: { namespace: "${params.namespace}", workload: "${params.workload}" } }
  - set: { cause: "vars.deployed[0]", proposed: "vars.deployed[0].fix" }
  - set:
      home: listed(vars.proposed.namespace, vars.cause.namespace)
      object: listed(vars.proposed.object, vars.cause.object)
      wholeData: vars.proposed.action == "manual"   # only Git knows what that ConfigMap held before
  - id: trace
    title: Find the commit, and how to fix it in Git
    action: git.trace
    with: { namespace: "${vars.home}", object: "${vars.object}", action: '${vars.wholeData ? "set-field" : vars.proposed.action}',
            field: '${vars.wholeData ? "/data" : vars.proposed.field}', container: "${vars.proposed.container}", toRevision: "${vars.proposed.toRevision}",
            value: "${vars.proposed.after}", argoNamespace: "${params.argoNamespace}" }
    evidence: The faulty commit and the planned fix

decide:
  - id: byHand
    when: steps.trace.way != "git"
    finish: { outcome: handed-over, finding: true, message: "${steps.trace.origin.en} ${steps.trace.note.en}" }
  - set:
      fix: steps.trace.fix
      deployer: steps.trace.deployer
      branch: '"tasuki/" + uuid(run.id + string(run.started))'
      ofPods: vars.proposed.action in ["roll-back", "raise-memory", "raise-cpu"]
      changed: >-
        vars.proposed.action in ["roll-back", "raise-memory", "raise-cpu"] ? vars.object
        : vars.wholeData && vars.cause.workload.matches("^(Deployment|StatefulSet|DaemonSet)/") ? vars.cause.workload : vars.proposed.thenRestart
  - id: before
    title: Read the workload, its pods and its releases
    when: vars.changed != ""
    action: kubernetes.workload
    with: { namespace: "${vars.home}", of: "${vars.changed}", toRevision: "${vars.proposed.toRevision}" }
    keep: { revision: result.release.revision, images: result.release.previousImages, forwardOnly: result.release.forwardOnly }
  - id: checks
    when: vars.proposed.action == "roll-back"
    run: release-checks
    with: { images: "${steps.before.images.orValue([])}", forwardOnly: "${steps.before.forwardOnly.orValue(false)}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Fix ${vars.object} in Git
      finding: true
      message: >-
        ${steps.trace.origin.en} This run would fix it by a pull request to ${vars.fix.base} of ${vars.fix.repository}. ${steps.trace.note.en}

act:
  - id: form
    title: Confirm the value
    when: vars.fix.revert == "" && vars.proposed.action == "set-field" && !vars.proposed.known
    ask:
      who: ["@owner"]
      text: The value for ${vars.fix.field} in ${vars.fix.file} is a suggestion, not a recorded earlier value. Check it, and correct it if necessary.
      fields:
        value: { type: string, min: 1, max: 200, default: "${vars.fix.to}", description: The value to set }
      within: 1h
  - lock: git/${vars.home}/${vars.object}
    steps:
      - id: commit
        title: Commit the fix to a new branch
        action: git.commit
        with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}", revert: "${vars.fix.revert}",
                file: "${vars.fix.file}", field: "${vars.fix.field}", from: "${vars.fix.from}", to: "${steps.form.value.orValue(vars.fix.to)}" }
      - id: request
        title: Open a pull request
        action: git.open-pull-request
        with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}", title: "${steps.commit.subject}",
                body: "${vars.object} in ${vars.home} on ${target.name}, run ${run.id}.\n${steps.trace.origin.en}" }
      - set:
          reasons: translated([vars.cause.summary.en, steps.trace.origin.en, steps.trace.note.en].filter(s, s != "").join(" "))
          edit: >-                         # the difference hides the value of a variable
            vars.fix.revert == "" ? " (" + vars.fix.from + " → " + steps.form.value.orValue(vars.fix.to) + ")" : ""
      - id: fix
        title: Merge the fix
        gate: >-
          Merge the pull request ${steps.request.url} into ${vars.fix.base}, for ${vars.deployer.kind} ${vars.deployer.name} to deploy?
          ${vars.reasons.en}${vars.edit}
        guards:
          - memory-fits:
              { limitMi: '${vars.proposed.action == "raise-memory" ? int(quantity(vars.proposed.after)) / 1048576 : 0}', moreMi: 0 }
        steps:
          - id: soon
            title: Check that the pull request can be merged
            action: git.pull-request
            with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}" }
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
            with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}" }
            until: result.state != "waiting"
            status: ${result.summary.en}
            every: '${params.steady < duration("1m") ? duration("5s") : duration("1m")}'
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
            action: git.merge
            with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}" }
            timeout: 1d                   # a push after the approval starts the reviews again
            undo: { none: Reverting the fix would deploy the fault again. }
      - id: refresh
        title: Have the new commit fetched
        action: gitops.refresh
        with: { kind: "${vars.deployer.kind}", namespace: "${vars.deployer.namespace}", name: "${vars.deployer.name}" }
        on-failure: continue              # the controller fetches by itself within minutes
      - id: synced
        run: commit-deployed
        with: { kind: "${vars.deployer.kind}", namespace: "${vars.deployer.namespace}", name: "${vars.deployer.name}",
                byItself: "${vars.deployer.syncsByItself}", repository: "${vars.fix.repository}", base: "${vars.fix.base}",
                commit: "${steps.merge.commit}" }
  - id: pods
    when: vars.changed != ""
    lock: workload/${vars.home}/${vars.changed}
    steps:
      - id: after
        title: Check whether the fix replaces the pods
        action: kubernetes.workload
        with: { namespace: "${vars.home}", of: "${vars.changed}" }
        keep: { revision: result.release.revision, observed: result.observed }
        until: result.observed
        every: 5s
        within: 2m
      - id: restart
        when: "!vars.ofPods && steps.after.revision == steps.before.revision.orValue(-1)"
        gate: The fix is synced, but the pods of ${vars.changed} still have the old value. Restart them?
        run: workload-restart
        with: { namespace: "${vars.home}", workload: "${vars.changed}",
                trial: '${params.steady < duration("1m") ? params.steady : duration("1m")}' }
      - id: settle
        run: workload-settle
        with: { namespace: "${vars.home}", workload: "${vars.changed}", steady: 5s }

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
    every: '${params.steady < duration("1m") ? duration("5s") : duration("20s")}'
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
