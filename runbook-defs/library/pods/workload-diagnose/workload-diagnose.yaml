runbook: workload-diagnose
title: Find out why a workload or service fails, and fix the cause
category: pods
owner: "@platform-sre"
summary: >-
  Follows errors and slowness through pods, Services, configuration, logs and metrics, also when every pod is Ready, and names
  up to three causes. After approval of each, it rolls a release back, raises a memory limit, CPU limit or quota, adds replicas,
  restarts pods, uncordons nodes, removes a taint, or puts back a field such as a Service's selector. A form confirms a value
  that is only a suggestion. Then it checks that the cause stays gone, and measures that the harm is gone. A filling volume, a
  bad node, a database lock or a fault in Git is handed over to its runbook; other causes, and fields that a controller would revert, with instructions.
  Finding no cause is not an all-clear.
symptoms:
  - service has a high error rate
  - pods are Ready but requests fail
  - Service has no endpoints
  - connection refused between services
  - Deployment creates no pods
# Changes: for each of up to three causes, one of these: it uncordons nodes or removes a taint (nodes-admit-pods.yaml); it sets
#          one field or raises a quota, and restarts the pods that need it (field-restore.yaml); it rolls a release back,
#          raises a memory or CPU limit, or restarts pods (workload-fix.yaml).
# Asks:    for one approval of each fix. If a field's value is only a suggestion, such as more replicas, a form asks for it first.
# Refuses: a cause that it has no fix for; an object that GitOps or an operator manages (except for a restart); without
#          "protected", a Role, a Namespace and kube-system. It hands these over, and never removes a finalizer. A fix is held if
#          somebody has deployed meanwhile, if too few pods would remain, or if the new limit fits no node.
# Ends:    held if the cause stays, handed over if the harm remains, and "changed, not verified" if the harm cannot be measured.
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
  protected: { type: bool, default: false,
               description: "Also change Roles, namespace labels and kube-system. Needs may-change, and for the first two the right to patch" }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the cause must stay gone }
triggers:
  - source: any                           # a critical alert starts the triage, which starts this
    when: alert.meaning == "failure" && alert.severity in ["high", "medium"] && alert.object.kind in ["workload", "claim", "namespace"]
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
      unchecked: >-
        translated(steps.aws.finding.hasValue() ? "" : target.account == "" ? "AWS was not checked: the cluster has no account."
        : size(steps.why.aws) == 0 ? "No AWS resource was found on the path." : "AWS could not be checked.")
      related: steps.why.causes.filter(c, c.related && params.only in ["", c.object, c.fix.object])
  - set:
      own: vars.related.filter(c, fixChoice(c) in ["own", "protected"])
      fixes: vars.related.filter(c, fixChoice(c) == "own" || params.protected && fixChoice(c) == "protected")
  - set:                                  # a lock logs no error itself, so it shows as one of these, or as no cause at all
      mayBeLock: >-
        size(vars.own) == 0 && params.only == ""
        && vars.related.all(c, c.kind in ["database", "server", "connection-limit", "dependency", "slow", "readiness-probe"])
  - { id: database, when: vars.mayBeLock, run: db-sessions-check, with: { namespace: "${params.namespace}", workload: "${params.workload}" } }
  - id: nothing
    when: size(vars.related) == 0
    finish:
      outcome: handed-over
      finding: true
      message: '${vars.unchecked.en}${params.only == "" ? "" : " No cause is in " + params.only + "."}'
  - id: guarded
    when: size(vars.fixes) == 0 && size(vars.own) > 0
    finish:
      outcome: handed-over
      finding: true
      message: >-
        ${vars.unchecked.en} ${vars.own[0].fix.object} is protected. Change it manually, or allow it with may-change and RBAC and
        start again with protected=true.
  - id: elsewhere
    title: Hand the first cause over, with the runbook that fits it
    when: size(vars.fixes) == 0
    steps:
      - set:
          kind: vars.related[0].kind
          action: vars.related[0].fix.action
          tool: vars.related[0].managedBy.tool
          home: listed(vars.related[0].fix.namespace, vars.related[0].namespace)
          object: listed(vars.related[0].fix.object, vars.related[0].object)
      - set:
          name: vars.object.split("/")[?1].orValue("")
          wholeData: vars.action == "manual" && vars.kind == "config-changed" && vars.object.startsWith("ConfigMap/")
      - id: trace
        title: Find the commit, and the way in which a fix would stay
        when: vars.tool != "" && (vars.wholeData || vars.action in ["roll-back", "set-field", "raise-memory", "raise-cpu", "raise-quota"])
        action: git.trace
        with: { namespace: '${vars.wholeData ? vars.home : vars.related[0].fix.namespace}', object: "${vars.object}",
                action: '${vars.wholeData ? "set-field" : vars.action}', field: '${vars.wholeData ? "/data" : vars.related[0].fix.field}',
                container: "${vars.related[0].fix.container}", toRevision: "${vars.related[0].fix.toRevision}", value: "${vars.related[0].fix.after}" }
        on-failure: continue
      - set:
          way: 'steps.trace.way.orValue(vars.tool == "argocd" ? "pause" : "manual")'
          said: >-
            steps.trace.note.optMap(n, n.en).orValue("") == "" ? vars.unchecked
            : translated(fill("{0} {1}", steps.trace.value().origin.en, steps.trace.value().note.en))
          argoIn: listed(steps.trace.deployer.namespace.orValue(""), "argocd")
      - id: inGit
        when: vars.way == "git" && vars.object.split("/")[0] != "Role" && vars.home != "kube-system"
        finish: { fix: 'Fix ${vars.object} in Git',
                  outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: gitops-fix,
                  with: { namespace: "${params.namespace}", workload: "${params.workload}", only: "${vars.object}" } }
      - id: release
        when: vars.action == "roll-back" && vars.way in ["pause", "direct"]
        finish: { outcome: handed-over, finding: true, message: "${vars.said.en}", next: release-rollback,
                  with: { namespace: "${vars.home}", workload: "${vars.object}" } }
      - id: memory
        when: vars.action == "raise-memory" && vars.way in ["pause", "direct"]
        finish: { outcome: handed-over, finding: true, message: "${vars.said.en}", next: pod-oom-eviction-recover,
                  with: { namespace: "${vars.home}", workload: "${vars.object}" } }
      - id: sync
        when: vars.action == "set-field" && vars.way == "pause" && steps.trace.deployer.goodSync.orValue(-1) >= 0
        finish: { outcome: handed-over, finding: true, message: "${vars.said.en}", next: release-rollback,
                  with: { namespace: "${vars.home}", workload: "Application/${vars.related[0].managedBy.name}", argoNamespace: "${vars.argoIn}" } }
      - id: unsynced
        when: vars.way == "corrected" && vars.tool == "argocd"
        finish: { outcome: handed-over, finding: true, message: "${vars.said.en}", next: argocd-sync-recover,
                  with: { application: "${vars.related[0].managedBy.name}", namespace: "${vars.argoIn}" } }
      - id: node
        when: vars.kind == "node-down" && vars.object.startsWith("Node/")
        finish: { fix: 'Replace the node ${vars.name}',
                  outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: node-replace, with: { node: "${vars.name}" } }
      - id: slowNode
        when: vars.kind == "node-slow" && vars.object.startsWith("Node/")
        finish: { outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: node-retire, with: { node: "${vars.name}" } }
      - id: neighbour                     # the reason is the name of the node
        when: vars.kind == "noisy-neighbour"
        finish: { outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: node-load-relieve,
                  with: { node: "${vars.related[0].reason}", resource: cpu } }
      - id: volume
        when: vars.action == "grow-volume"
        finish: { outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: volume-capacity-iops-recover,
                  with: { volume: "${vars.home}/${vars.name}" } }
      - id: webhook                       # restarted; bypassed only if the workload ran without it just before
        when: vars.kind == "webhook" && (vars.action == "set-field" || vars.related[0].reason == "unreachable")
        finish: { outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: admission-webhook-bypass,
                  with: { bypass: '${vars.action == "set-field"}' } }
      - id: policy
        when: vars.action == "delete" && vars.object.startsWith("NetworkPolicy/") && vars.tool == ""
        finish: { outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: network-policy-restore,
                  with: { namespace: "${vars.home}", policy: "${vars.name}", delete: true } }
      - id: job
        when: vars.action == "rerun"
        finish: { outcome: handed-over, finding: true, message: "${vars.unchecked.en}", next: batch-rerun,
                  with: { namespace: "${vars.home}", job: "${vars.name}" } }
      - id: byHand
        finish: { outcome: handed-over, finding: true, message: "${vars.said.en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish: { fix: '${vars.fixes[0].fix.title.en}',
              outcome: done, finding: true, message: '${vars.unchecked.en} Alerts that fire: ${listed(steps.around.awsIssues + steps.around.alerts, "none known")}.' }

protect:
  - id: before
    title: Save the diagnosis as evidence
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep: { available: result.available }
    evidence: The diagnosis before any change

act:                                      # nodes and fields first: new pods need them
  - set:
      ofPods: vars.fixes.filter(c, c.fix.action in ["roll-back", "raise-memory", "raise-cpu", "restart"])
      left: >-                            # the causes that this run does not fix
        steps.why.causes.filter(c, c.related).map(c, c.kind + c.object).filter(k, !vars.fixes.exists(c, c.kind + c.object == k))
      trial: 'params.steady < duration("1m") ? params.steady : duration("1m")'
  - id: nodes
    title: Let pods onto nodes
    foreach: { in: 'vars.fixes.filter(c, c.fix.action in ["uncordon", "remove-taint"])', as: cause, max: 3 }
    steps:
      - { id: open, run: nodes-admit-pods, with: { nodes: "${cause.fix.names}", taint: "${cause.fix.field}" } }
  - id: fields
    title: Set fields
    foreach: { in: 'vars.fixes.filter(c, c.fix.action in ["set-field", "raise-quota"])', as: cause, max: 3 }
    steps:
      - id: field
        run: field-restore
        with:
          { namespace: "${cause.fix.namespace}", object: "${cause.fix.object}", field: "${cause.fix.field}", known: "${cause.fix.known}",
            from: '${cause.fix.action == "set-field" ? cause.fix.before : toJson(cause.fix.before)}',
            to: '${cause.fix.action == "set-field" ? cause.fix.after : toJson(cause.fix.after)}',
            workload: "${cause.fix.thenRestart}", refused: '${cause.kind in ["quota", "pod-security"]}',
            trial: "${vars.trial}", downtime: "${params.downtime}" }
  - id: workloads
    title: Fix workloads
    foreach: { in: vars.ofPods, as: cause, max: 3 }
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
    keep:                                 # error lines stay in the logs for a while, so they are reported and not waited for
      gone: result.causes.all(c, !c.related || c.kind in ["errors", "dependency"] || c.kind + c.object in vars.left)
      serves: result.available >= result.desired || size(vars.left) > 0
      read: size(result.unread) <= size(steps.why.unread)
      clean: result.causes.all(c, !c.related) && !result.harmed
      finding: result.finding
    until: result.gone && result.serves && result.read
    status: ${result.finding.en}
    every: '${params.steady < duration("1m") ? duration("5s") : duration("20s")}'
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
    finish: { outcome: handed-over,
              message: "The cause is fixed, but something remains. ${steps.last.finding.orValue(steps.again.finding).en} ${steps.harm.summary.en}" }
  - id: fixed
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        ${steps.harm.gone ? "Fixed:" : "The change was made in"} ${vars.fixes.map(c, c.fix.object).join(", ")}. ${steps.harm.summary.en}
        ${vars.fixes.exists(c, c.managedBy.tool == "helm" && c.fix.action != "restart")
        ? "The record of the Helm release keeps the old value. Correct the chart or its values before the next upgrade." : "Make the same change at its source."}
