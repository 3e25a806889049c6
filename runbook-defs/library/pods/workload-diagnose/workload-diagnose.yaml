runbook: workload-diagnose
title: Find out why a workload or service fails, and fix the cause
category: pods
owner: "@platform-sre"
summary: >-
  Follows errors and slowness through pods, Services, configuration, logs and metrics, also when every pod is Ready,
  and names up to three causes. After approval of each, it rolls a release back, raises a memory limit, CPU limit or
  quota, adds replicas, restarts pods, uncordons nodes, removes a taint, or puts back a field such as a Service's
  selector. A form confirms a value that is only a suggestion. Then it checks that the cause stays gone, and measures
  that the harm is gone. A filling volume, a bad node, a database lock or a fault in Git is handed over to its runbook;
  other causes, and fields that a controller would revert, with instructions. Finding no cause is not an all-clear.
symptoms:
  - service has a high error rate
  - pods are Ready but requests fail
  - Service has no endpoints
  - connection refused between services
  - Deployment creates no pods
# Decides: by the table in docs/reference/fixes.md. The diagnosis looks each cause up there, and returns its "offer".
# Changes: each of up to three causes for which the table names this runbook. See "act".
# Asks:    for one approval of each fix. If a value is only a suggestion, such as more replicas, a form asks first.
# Refuses: every other cause, which it hands over with the table's runbook or with instructions; without "protected",
#          a Role, a Namespace and kube-system. A fix is held if somebody has deployed meanwhile, if too few pods
#          would remain, or if the new limit fits no node.
# Ends:    without a change if the fault is already gone. After a change, it is held if the cause stays, handed over
#          if the harm remains, and "changed, not verified" if the harm cannot be measured.
target: cluster
max-duration: 90m
premise:                                  # checked again after approval; if false, the run ends
  - workload-has-cause: { namespace: "${params.namespace}", workload: "${params.workload}" }
parameters:
  namespace: { type: name, description: Its namespace }
  workload:
    type: string
    default: ""
    pattern: ((Deployment|StatefulSet|DaemonSet|Pod|Job|CronJob|Service|Ingress|PodDisruptionBudget)/[-a-z0-9.]+)?
    description: "What fails, such as Service/api, Deployment/api or Pod/NAME; empty for the whole namespace"
  only: { type: string, default: "", max: 320, description: "Fix only the cause in this object, such as Service/api" }
  protected:
    type: bool
    default: false
    description: >-
      Also change Roles, namespace labels and kube-system. Needs may-change, and for the first two the right to patch
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the cause must stay gone }
triggers:
  - source: any                           # beside the triage of a critical alert; cluster-diagnose looks up a URL
    when: >-
      alert.meaning == "failure" && alert.severity in ["critical", "high", "medium"]
      && alert.object.kind in ["workload", "claim", "namespace"] && !has(alert.object.url)
    otherwise: true
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.?workload}" }
    start: propose
  - source: any                           # the cause is more often behind the route than in it
    when: alert.failure in ["mesh-errors", "mesh-latency"] && alert.object.kind == "workload"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.workload}" }
    start: propose
  - source: any
    when: alert.failure == "budget-short" && has(alert.object.budget)
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "PodDisruptionBudget/${alert.object.budget}" }
    start: propose

preflight:
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - { id: around, title: Check for other ongoing problems, run: preflight }
  - id: aws
    title: Ask CloudTrail and AWS Health about the resources on the path
    when: target.account != "" && size(steps.why.aws) > 0
    action: aws.diagnose
    with: { resources: "${steps.why.aws}" }
    timeout: 1m
    on-failure: continue

decide:
  - set:
      causes: steps.why.causes.filter(c, c.related && params.only in ["", c.object, c.fix.object])
      awsNote: >-
        translated(steps.aws.finding.hasValue() ? ""
        : target.account == "" ? "AWS was not checked: the cluster has no account."
        : size(steps.why.aws) == 0 ? "No AWS resource was found on the path." : "AWS could not be checked.")
  - set:
      fixes: >-                           # the causes that this runbook fixes itself
        vars.causes.filter(c, c.offer.shipped == "workload-diagnose" && (params.protected || !c.offer.needsProtected))
      offer: 'params.only == "" || size(vars.causes) == 0 ? steps.why.offer : vars.causes[0].offer'

  # A database lock logs no error, so it shows as a symptom such as slowness, or as no cause. Finding one ends the run.
  - id: database
    when: params.only == "" && steps.why.mayBeLock
    run: db-sessions-check
    with: { namespace: "${params.namespace}", workload: "${params.workload}" }
  - id: statements                        # so does a slow statement; one that may be harmless is only mentioned
    when: >-
      steps.database.read.orValue(false) && !(run.mode == "execute" && steps.why.clear)
      && vars.causes.all(c, c.kind in ["slow", "database", "connection-limit"])
    run: db-statements-check
    with: { namespace: "${params.namespace}" }
  - set:
      sqlNote: 'steps.statements.note.orValue({"en": "", "ja": ""})'

  # No cause was found.
  - id: gone
    when: run.mode == "execute" && steps.why.clear && size(steps.aws.causes.orValue([])) == 0
    finish:
      outcome: no-action
      message: >-
        The fault is already gone: the diagnosis now finds no cause and no failing request. Nothing was changed.
        If the alert still fires, the diagnosis cannot see its cause.
  - id: nothing
    when: size(vars.causes) == 0
    finish:
      outcome: handed-over
      finding: true
      message: >-
        ${vars.sqlNote.en} ${vars.awsNote.en}${params.only == "" ? "" : " No cause is in " + params.only + "."}

  # The table names another runbook, or none. A team's row changes what is offered, but does not stop an execution.
  - id: elsewhere
    title: Hand over, with the runbook that the table names
    when: size(vars.fixes) == 0 || run.mode == "diagnose" && vars.offer.team
    steps:
      - set: { fix: "vars.causes[0].fix" }
      - id: trace
        title: Read Git, if it was too slow for the diagnosis
        when: vars.offer.provisional && vars.fix.action != "manual"
        action: git.trace
        with: { namespace: "${vars.fix.namespace}", object: "${vars.fix.object}", action: "${vars.fix.action}",
                field: "${vars.fix.field}", container: "${vars.fix.container}", toRevision: "${vars.fix.toRevision}",
                value: "${vars.fix.after}" }
        on-failure: continue
      - set:
          faultyCommit: translated(steps.trace.origin.optMap(o, o.en).orValue(""))
      - id: notInGit
        when: steps.trace.way.orValue("git") != "git"
        finish: { outcome: handed-over, finding: true, offer: "${steps.trace.value().offer}",
                  message: "${vars.faultyCommit.en}" }
      - id: offered
        finish: { outcome: handed-over, finding: true, offer: "${vars.offer}",
                  message: "${vars.sqlNote.en} ${vars.faultyCommit.en} ${vars.awsNote.en}" }

  # The table names this runbook. A diagnosis ends here, with a button that executes it.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      finding: true
      fix: ${vars.fixes[0].fix.title.en}
      message: >-
        ${vars.awsNote.en} Alerts that fire: ${listed(steps.around.awsIssues + steps.around.alerts, "none known")}.

protect:
  - id: before
    title: Save the diagnosis as evidence
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep: { available: result.available }
    evidence: The diagnosis before any change

act:                                      # nodes and fields first: new pods need them
  - set:
      nodeFixes: vars.fixes.filter(c, c.fix.action in ["uncordon", "remove-taint"])
      fieldFixes: vars.fixes.filter(c, c.fix.action in ["set-field", "raise-quota"])
      podFixes: vars.fixes.filter(c, c.fix.action in ["roll-back", "raise-memory", "raise-cpu", "restart"])
      unfixed: steps.why.causes.filter(c, c.related && !(c in vars.fixes)).map(c, c.kind + c.object)
      trial: min([params.steady, duration("1m")])
  - id: nodes
    title: Let pods onto nodes
    foreach: { in: vars.nodeFixes, as: cause, max: 3 }
    steps:
      - { id: open, run: nodes-admit-pods, with: { nodes: "${cause.fix.names}", taint: "${cause.fix.field}" } }
  - id: fields
    title: Set fields
    foreach: { in: vars.fieldFixes, as: cause, max: 3 }
    steps:
      - id: field
        run: field-restore
        with:
          { namespace: "${cause.fix.namespace}", object: "${cause.fix.object}", field: "${cause.fix.field}",
            known: "${cause.fix.known}",
            from: '${cause.fix.action == "set-field" ? cause.fix.before : toJson(cause.fix.before)}',
            to: '${cause.fix.action == "set-field" ? cause.fix.after : toJson(cause.fix.after)}',
            workload: "${cause.fix.thenRestart}", refused: '${cause.kind in ["quota", "pod-security"]}',
            trial: "${vars.trial}", downtime: "${params.downtime}" }
  - id: workloads
    title: Fix workloads
    foreach: { in: vars.podFixes, as: cause, max: 3 }
    steps:
      - id: pods
        run: workload-fix
        with:
          { namespace: "${cause.fix.namespace}", workload: "${cause.fix.object}", action: "${cause.fix.action}",
            from: "${cause.fix.fromRevision}", to: "${cause.fix.toRevision}", container: "${cause.fix.container}",
            oldLimit: "${cause.fix.before}", limit: "${cause.fix.after}", all: '${cause.kind != "crash"}',
            trial: "${vars.trial}", downtime: "${params.downtime}" }

verify:
  - id: again
    title: The cause is gone, and the workload serves
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep:                                 # old error lines stay in the logs, so the run does not wait for those
      gone: >-
        result.causes.all(c, !c.related || c.kind in ["errors", "dependency"] || c.kind + c.object in vars.unfixed)
      serves: result.available >= result.desired || size(vars.unfixed) > 0
      read: size(result.unread) <= size(steps.why.unread)
      clean: result.causes.all(c, !c.related) && !result.harmed
      finding: result.finding
    until: result.gone && result.serves && result.read
    status: ${result.finding.en}
    every: ${unlessBrief(params.steady, "20s")}
    stable: ${params.steady}
    within: ${params.steady + duration("15m")}
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" }
  - id: last                              # metrics lag behind a fix, so what remained may have passed by now
    title: Check what else remains
    when: "!steps.again.clean"
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep: { clean: "result.causes.all(c, !c.related) && !result.harmed", finding: result.finding }
    on-failure: continue
  - id: more
    when: "!steps.last.clean.orValue(steps.again.clean)"
    finish:
      outcome: handed-over
      message: >-
        The cause is fixed, but something remains. ${steps.last.finding.orValue(steps.again.finding).en}
        ${steps.harm.summary.en}
  - set:
      objects: vars.fixes.map(c, c.fix.object).join(", ")
      underHelm: vars.fixes.exists(c, c.managedBy.tool == "helm" && c.fix.action != "restart")
  - id: fixed
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        ${steps.harm.gone ? "Fixed:" : "The change was made in"} ${vars.objects}. ${steps.harm.summary.en}
        ${vars.underHelm
        ? "The record of the Helm release keeps the old value. Correct the chart or its values before the next upgrade."
        : "Make the same change at its source."}
