runbook: pod-crashloop-recover
title: Recover pods that keep crashing
category: pods
owner: "@platform-sre"
summary: >-
  Finds out why the pods of a workload crash, and saves their logs as evidence. If a new release is the cause, it rolls
  back. It restarts the failing pods only where that removes the cause, as with a stale lock file in an emptyDir. With
  "setting" it restores a ConfigMap value and restarts the pods. Each change needs approval.
  For any other cause, and for a release that GitOps would bring back, it offers what the table of fixes names. If the
  pods still fail afterwards, the change stays and the run is held.
symptoms: [CrashLoopBackOff, pods keep restarting, pod is not Ready, container exits at its start]
target: cluster
max-duration: 45m
premise:                                  # checked again after approval; if false, the run ends
  - workload-fails: { namespace: "${params.namespace}", workload: "${params.workload}" }
parameters:
  namespace: { type: name, description: Its namespace }
  workload:
    type: string
    pattern: (Deployment|StatefulSet|DaemonSet|Pod)/[-a-z0-9.]+
    description: Such as Deployment/api, or Pod/NAME for the workload of that pod
  recent: { type: duration, default: 2h, min: 1m, max: 7d, description: A release within this time is suspected as the cause }
  setting: { type: string, default: "", pattern: "([-a-z0-9.]+/[-.\\w]+)?", description: CONFIGMAP/KEY that has a bad value }
  value: { type: text, optional: true, max: 8000, description: "The correct value, from Git or a backup; never a credential" }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  steady: { type: duration, default: 10m, min: 5s, max: 1h, description: How long it must stay healthy }
triggers:
  - source: any
    when: >-
      alert.failure in ["pod-crash-loop", "container-waiting", "statefulset-short"]
      || alert.failure == "pod-not-ready" && has(alert.object.workload)
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.workload}" }
    start: propose

preflight:
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}", recent: "${params.recent}" }
  - set:                                  # generated roles never have Secrets
      denied: steps.why.unread.filter(u, u.why == "denied" && !u.what.contains("/Secret")).map(u, u.what)
  - id: blind
    when: size(steps.why.causes) == 0 && size(vars.denied) > 0
    finish:
      outcome: handed-over
      message: >-
        No cause was found, but Tasuki may not read ${vars.denied.join(", ")}. Apply the roles that "tasuki permissions" generates, and start again.
  - id: gone
    when: run.mode != "diagnose" && steps.why.clear
    finish: { outcome: no-action, finding: true, message: "The fault is already gone, so nothing was changed." }
  - id: well                              # missing pods are then within their start-up time
    when: size(steps.why.causes) == 0
    finish: { outcome: no-action, finding: true }
  - id: app
    title: Read the workload, its pods and its releases
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - set: { name: steps.app.workload, fault: steps.app.fault, release: steps.app.release, cause: "steps.why.causes[0]" }
  - id: proof
    title: Save logs, manifest and events as evidence
    when: vars.fault.pod != ""
    run: workload-evidence
    with: { namespace: "${params.namespace}", pod: "${vars.fault.pod}", container: "${vars.fault.container}" }
  - { id: around, run: preflight }

decide:
  - set:                                  # the proposed fix, if it is one of this workload
      fix: 'vars.cause.fix.object == vars.name && vars.cause.fix.namespace == params.namespace ? vars.cause.fix.action : ""'
      offered: vars.cause.offer == steps.why.offer && steps.why.offer.runbook == "workload-diagnose" && !steps.why.offer.team
  - set:
      badRelease: >-
        params.setting == "" && vars.fix == "roll-back" && vars.cause.fix.toRevision == vars.release.previous
        && fixChoice(vars.cause) != "reverted"
  - id: trace
    title: Read Git, if it was too slow for the diagnosis
    when: >-
      params.setting == "" && vars.fix in ["roll-back", "raise-memory"]
      && vars.cause.offer == steps.why.offer && steps.why.offer.provisional
    action: git.trace
    with: { namespace: "${vars.cause.fix.namespace}", object: "${vars.cause.fix.object}", action: "${vars.cause.fix.action}",
            container: "${vars.cause.fix.container}", toRevision: "${vars.cause.fix.toRevision}", value: "${vars.cause.fix.after}" }
    on-failure: continue
  - id: notInGit
    when: steps.trace.way.orValue("git") != "git"
    finish: { outcome: handed-over, finding: true, offer: "${steps.trace.value().offer}" }
  - id: database                          # finding a lock ends the run
    when: run.mode == "diagnose" && steps.why.mayBeLock && params.setting == ""
    run: db-sessions-check
    with: { namespace: "${params.namespace}", workload: "${vars.name}" }
  - id: byHand                            # it offers itself only for the very change that the table of fixes offers
    when: >-
      vars.name.startsWith("Pod/") || vars.fault.pod == ""
      || params.setting == "" && (!vars.badRelease && vars.fix != "restart" || run.mode == "diagnose" && !vars.offered)
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: checks
    when: vars.badRelease
    run: release-checks
    with: { images: "${vars.release.previousImages}", forwardOnly: "${vars.release.forwardOnly}" }
  - id: finding
    when: run.mode == "diagnose" && params.setting == ""
    finish:
      fix: '${steps.why.offer.title.en}'
      outcome: done
      finding: true
      message: >-
        Alerts that fire: ${listed(steps.around.awsIssues + steps.around.alerts, "none known")}.

act:
  - lock: workload/${params.namespace}/${vars.name}
    steps:
      - id: config                        # needs approval
        when: params.setting != ""
        run: workload-setting-restore
        with: { namespace: "${params.namespace}", pod: "${vars.fault.pod}", setting: "${params.setting}", value: "${params.value}" }
      - guards:
          - workload-may-roll: { namespace: "${params.namespace}", workload: "${vars.name}", revision: "${vars.release.revision}",
                                 downtime: "${params.downtime || !vars.badRelease}" }   # a restart keeps enough pods by itself
        steps:
          - id: back
            title: Roll the workload back
            when: vars.badRelease
            gate: >-
              Revision ${vars.release.revision} of ${vars.name} fails (${vars.fault.status}). Roll it back?${size(vars.release.passedOver) == 0 ? "" :
              " Passed over, since their pods did not serve: revision " + vars.release.passedOver.map(r, string(r)).join(", ") + "."}
            run: workload-roll-back
            with: { namespace: "${params.namespace}", workload: "${vars.name}", from: "${vars.release.revision}", to: "${vars.release.previous}",
                    trial: '${min([params.steady, duration("1m")])}' }
          - id: restart
            title: Restart the workload
            when: "!vars.badRelease"
            gate: >-
              ${vars.name} fails with exit ${vars.fault.exitCode}, and no new release explains it.
              Restart ${params.setting == "" ? "only its failing pods" : "all its pods"}?${size(vars.denied) == 0 ? "" :
              " The cause may be in what Tasuki may not read: " + vars.denied.join(", ") + ". Generate its roles anew with tasuki permissions."}
            run: workload-restart
            with: { namespace: "${params.namespace}", workload: "${vars.name}", all: '${params.setting != ""}', downtime: "${params.downtime}",
                    trial: '${min([params.steady, duration("1m")])}' }
      - id: settle
        title: Wait until it is healthy; ask before deleting a pod that blocks a StatefulSet
        run: workload-settle
        with: { namespace: "${params.namespace}", workload: "${vars.name}", steady: "${params.steady}" }
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${vars.name}", steady: "${params.steady}" }
  - id: mended
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The pods of ${vars.name} are healthy. ${steps.harm.summary.en} Apply the rollback or the restored value at its source too.
