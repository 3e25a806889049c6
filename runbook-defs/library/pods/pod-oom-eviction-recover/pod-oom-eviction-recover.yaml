runbook: pod-oom-eviction-recover
title: Recover pods that run out of memory or are evicted
category: pods
owner: "@platform-sre"
summary: >-
  If a container is killed at its memory limit, raises the limit by 50 % after approval, which replaces the pods. If Argo CD or Flux
  deploys it from a repository that tasuki.yml declares, it proposes gitops-fix instead, unless "urgent" is set. Argo CD's auto-sync is
  paused, provided that the pause would hold, until Git has the limit too. With inPlace it resizes only the running pods, also under Flux
  or an operator. If pods were evicted, it deletes all failed pods of the workload after approval. For a node that is still under pressure
  it proposes node-retire. If both happened, a run handles one: the failure of a running pod that is not Ready, or otherwise the later one.
  For any other cause it offers what the table of fixes names, such as the rollback of a release that leaks memory.
  For an autoscaler at its maximum, use pod-pending-resolve.
symptoms: [OOMKilled, exit code 137, pods are evicted, node has memory or disk pressure]
target: cluster
max-duration: 1h
premise:                                  # checked again after approval; if false, the run ends
  - workload-fails: { namespace: "${params.namespace}", workload: "${params.workload}", quiet: 1h, evictions: true }
parameters:
  namespace: { type: string, default: "", max: 63, description: Its namespace; not needed for Node/NAME }
  workload:
    type: string
    pattern: (Deployment|StatefulSet|DaemonSet|Pod|Node)/[-a-z0-9.]+
    description: Such as Deployment/api or Pod/NAME; Node/NAME for a workload evicted from that node
  percent: { type: int, default: 150, min: 110, max: 200,
             description: "The new limit in percent of the present one; 150 takes the limit that the diagnosis proposes" }
  inPlace: { type: bool, default: false, description: Resize the running pods and leave the template; needs Kubernetes 1.33 }
  urgent: { type: bool, default: false, description: Under Argo CD pause auto-sync and raise the limit without waiting for Git }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  argoNamespace: { type: name, default: argocd, description: Where Argo CD runs }
  steady: { type: duration, default: 30m, min: 5s, max: 1h, description: How long it must stay healthy }
triggers:                                 # "start: propose" diagnoses, and a responder may then execute; no "start" only diagnoses
  - source: any                           # KubePodCrashLooping does not say why, and starts pod-crashloop-recover
    when: alert.failure == "pod-out-of-memory"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.workload}" }
    start: propose
  - source: any
    when: alert.failure in ["node-pressure", "node-memory-high", "node-disk-filling"] && has(alert.object.node)
    target: ${alert.object.cluster}
    with: { workload: "Node/${alert.object.node}" }
    start: propose
  - source: any
    when: alert.failure == "pod-memory-high" && has(alert.object.workload)
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.workload}" }

preflight:                                # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  - id: find
    title: Read the workload, its pods and its releases
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    on-failure: continue
  - id: nothing
    when: failure.find == "not-found"
    finish: { outcome: no-action, message: "${params.workload} is gone, or has no evicted pod. Check kubectl describe and kubectl top." }
  - { id: readable, assert: steps.find.hasValue(), message: "${params.workload} cannot be read${failure.find == 'denied' ? ': access is denied' : ' (' + failure.find + ')'}." }
  - set: { app: steps.find.value(), fault: steps.find.value().fault, owner: steps.find.value().managedBy }
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${vars.app.namespace}", of: "${vars.app.workload}" }
  - id: gone
    when: run.mode != "diagnose" && steps.why.clear
    finish: { outcome: no-action, finding: true, message: "The fault is already gone, so nothing was changed." }
  - id: well                              # missing pods are then within their start-up time
    when: size(steps.why.causes) == 0
    finish: { outcome: no-action, finding: true }
  - set: { cause: "steps.why.causes[0]" }
  - set:
      evicted: vars.cause.kind == "evicted" && vars.fault.status == "Evicted"
      killed: >-
        vars.cause.kind in ["memory-limit", "memory-injected", "memory-leak"]
        && vars.cause.container == vars.fault.container && vars.fault.status != "Evicted"
      releaseLeaks: vars.cause.kind == "memory-leak" && vars.cause.fix.action == "roll-back"
      insisted: params.percent != 150 || params.inPlace || params.urgent
      offered: >-                         # the table of fixes offers the very change that this runbook makes
        vars.cause.offer == steps.why.offer && !steps.why.offer.team
        && (steps.why.offer.runbook == "pod-oom-eviction-recover"
        || steps.why.offer.runbook == "workload-diagnose" && vars.cause.fix.action == "raise-memory")
  - id: other
    when: >-
      vars.cause.workload != vars.app.workload || !vars.evicted && !vars.killed
      || !vars.insisted && (vars.releaseLeaks || run.mode == "diagnose" && !vars.offered)
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: proof
    title: Save logs, manifest and events as evidence
    run: workload-evidence
    with: { namespace: "${vars.app.namespace}", pod: "${vars.fault.pod}" }

decide:
  - set:
      oldMi: vars.fault.memoryLimitBytes / 1048576
      newBytes: >-
        vars.cause.fix.action == "raise-memory" && params.percent == 150 ? int(quantity(vars.cause.fix.after))
        : int(double(vars.fault.memoryLimitBytes * params.percent) / 100.0)
      requestGrows: vars.fault.memoryRequestBytes == vars.fault.memoryLimitBytes
  - set:
      newMi: vars.newBytes / 1048576
      request: 'vars.requestGrows ? string(vars.newBytes / 1048576) + "Mi" : ""'
      moreMi: 'vars.requestGrows ? vars.app.desired * (vars.newBytes - vars.fault.memoryLimitBytes) / 1048576 : 0'
      unsuited: >-
        vars.app.workload.startsWith("Pod/")
        || vars.killed && (vars.oldMi == 0 || vars.fault.init || vars.app.olderFailing > 0)
  - id: byAnother
    when: vars.unsuited && !(steps.why.offer.runbook in ["", "pod-oom-eviction-recover"])
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: byHand
    when: vars.unsuited
    finish: { outcome: handed-over, finding: true, message: 'Set its resources at their source: Tasuki does not for a
              single pod, an init container or an unfinished rollout.' }
  - id: trace
    title: Find out who would revert a new limit
    when: vars.owner.tool != "" && vars.killed && !params.inPlace
    action: git.trace
    with: { namespace: "${vars.app.namespace}", object: "${vars.app.workload}", action: raise-memory, container: "${vars.fault.container}",
            value: "${vars.newMi}Mi", argoNamespace: "${params.argoNamespace}" }
  - set:
      way: steps.trace.way.orValue("direct")
      pauses: steps.trace.nearest.pauseHolds.orValue(false)
      argoIn: listed(steps.trace.nearest.namespace.orValue(""), params.argoNamespace)
  - id: inGit
    when: vars.way == "git" && !(params.urgent && vars.pauses)
    finish: { outcome: handed-over, finding: true, offer: "${steps.trace.value().offer}",
              message: '${params.urgent ? "A pause would not hold, so the fix has to go through Git." : ""}' }
  - id: elsewhere
    when: vars.way in ["manual", "corrected"]
    finish: { outcome: handed-over, finding: true, offer: "${steps.trace.value().offer}" }

act:
  - id: findingEvicted
    when: run.mode == "diagnose" && vars.evicted
    finish: { outcome: done, finding: true, fix: "${vars.cause.offer.title.en}" }
  - id: evicted
    when: vars.evicted
    run: workload-clear-evicted           # ends the run
    with:
      { namespace: "${vars.app.namespace}", workload: "${vars.app.workload}", selector: "${vars.app.selector}",
        node: "${vars.fault.node}", why: "${vars.fault.message}", steady: "${params.steady}" }
  - id: usual
    title: How much memory did this one pod use, in up to seven days?
    action: prometheus.query
    with:
      query: max(quantile_over_time(0.99, container_memory_working_set_bytes[7d])) / 1048576
      labels: { namespace: "${vars.app.namespace}", container: "${vars.fault.container}", pod: "${vars.fault.pod}" }
    keep: { mi: 'result.found ? string(int(result.value)) + "Mi" : ""' }
    on-failure: continue
    timeout: 30s
  - id: finding
    when: run.mode == "diagnose"
    finish: { fix: 'Raise the memory limit of ${vars.app.workload} to ${vars.newMi}Mi',
              outcome: done, finding: true, message: 'This pod: p99 use ${listed(steps.usual.mi.orValue(""), "not measured")}.${vars.cause.fix.after == string(vars.newMi) + "Mi"
              ? "" : " This run would raise the limit to " + string(vars.newMi) + "Mi."}' }
  - lock: workload/${vars.app.namespace}/${vars.app.workload}
    steps:
      - id: resize                        # needs approval, and ends the run
        when: params.inPlace
        run: workload-resize
        with: { namespace: "${vars.app.namespace}", workload: "${vars.app.workload}", container: "${vars.fault.container}",
                oldMi: "${vars.oldMi}", newMi: "${vars.newMi}", moreMi: "${vars.moreMi}", steady: "${params.steady}" }
      - id: raise
        title: Raise the memory limit
        gate: >-
          ${vars.app.workload} is killed at ${vars.oldMi}Mi. Raise the limit to ${vars.newMi}Mi and replace its pods?
          A request that equals the limit grows with it.${vars.pauses
          ? " Auto-sync is paused, and is restored without another approval once Git has another limit, unless a sync would overwrite another change by hand." : ""}
        guards:
          - memory-fits: { limitMi: "${vars.newMi}", moreMi: "${vars.moreMi}" }
          - workload-may-roll:
              { namespace: "${vars.app.namespace}", workload: "${vars.app.workload}",
                revision: "${vars.app.release.revision}", downtime: "${params.downtime}" }
        steps:
          - id: pause
            title: Pause Argo CD's auto-sync
            when: vars.pauses
            action: argocd.pause-autosync
            with: { application: "${vars.owner.name}", namespace: "${vars.argoIn}" }
          - id: ends
            when: steps.pause.changed.orValue(false)
            run: autosync-pause-end
            with: { namespace: "${vars.argoIn}", application: "${vars.owner.name}", revision: '${steps.pause.revision.orValue("")}',
                    object: "${vars.app.workload}", fix: '${steps.trace.hasValue() ? toJson(steps.trace.fix.value()) : ""}', steady: "${params.steady}" }
          - id: memory
            run: workload-set-memory
            with: { namespace: "${vars.app.namespace}", workload: "${vars.app.workload}", container: "${vars.fault.container}",
                    limit: "${vars.newMi}Mi", request: "${vars.request}", from: "${vars.app.release.revision}",
                    trial: '${min([params.steady, duration("1m")])}' }
      - id: settle
        title: Wait until it is healthy; ask before deleting a pod that blocks a StatefulSet
        run: workload-settle
        with: { namespace: "${vars.app.namespace}", workload: "${vars.app.workload}", steady: "${params.steady}" }
  - id: harm
    run: harm-is-gone
    with: { namespace: "${vars.app.namespace}", workload: "${vars.app.workload}", steady: "${params.steady}" }
  - set:
      left: >-
        translated(steps.pause.changed.orValue(false) ? "Auto-sync is paused until Git has the limit too; tasuki temporary shows what that waits for."
        : steps.trace.note.optMap(n, n.en).orValue("Put the limit into its manifest, or the next deployment may revert it."))
  - id: raised
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The pods of ${vars.app.workload} are healthy with ${vars.newMi}Mi. ${steps.harm.summary.en} ${vars.left.en}
