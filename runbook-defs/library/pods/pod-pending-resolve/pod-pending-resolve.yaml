runbook: pod-pending-resolve
title: Make room for pods that wait
category: pods
owner: "@platform-sre"
summary: >-
  Finds out what keeps the pods of a namespace from running. After approval, it makes the first change that applies: it
  raises an exhausted ResourceQuota, adds nodes to the managed node group that you specify, or
  raises an autoscaler that is at its maximum. The change stays, so commit it to Git too. If KEDA, Argo CD or Flux would
  revert it, and for other causes such as taints, affinities, cordoned nodes and volumes, it offers what the table of
  fixes names. It deletes no pods and relaxes no disruption budgets.
symptoms:
  - pod stays Pending
  - FailedScheduling
  - Insufficient cpu or memory
  - exceeded quota
  - HPA is at its maximum
  - new replicas find no node with room
target: cluster
lock: capacity/${params.namespace}
premise:                                  # checked again after approval; if false, the run ends
  - pending-still: { namespace: "${params.namespace}" }
parameters:
  namespace: { type: name, description: The namespace with the waiting pods }
  workload: { type: string, default: "", pattern: "((Deployment|StatefulSet|DaemonSet|Job|Pod)/[-a-z0-9.]+)?", description: "Such as Pod/NAME; empty for the whole namespace" }
  nodegroup: { type: string, default: "", max: 63, description: The managed node group that may grow }
  autoscaler: { type: string, default: "", max: 253, description: The HorizontalPodAutoscaler; empty for the first at its maximum }
  percent: { type: int, default: 50, min: 1, max: 50,
             description: "The increase, in percent. At 50, a diagnosis and its button take the value that the diagnosis proposes" }
triggers:
  - source: any
    when: alert.failure in ["pod-not-ready", "quota-full", "hpa-limited", "daemonset-not-scheduled"]
    target: ${alert.object.cluster}
    with:
      namespace: ${alert.object.namespace}
      workload: '${alert.failure == "pod-not-ready" && has(alert.object.pod) ? "Pod/" + alert.object.pod : ""}'
      autoscaler: ${alert.object.?autoscaler}
    start: propose

preflight:
  - id: why
    title: Find out why pods wait
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - id: gone
    when: run.mode != "diagnose" && steps.why.clear
    finish: { outcome: no-action, finding: true, message: "The fault is already gone, so nothing was changed." }
  - id: well                              # missing pods are then within their start-up time
    when: size(steps.why.causes) == 0
    finish: { outcome: no-action, finding: true }
  - set:
      quotas: steps.why.causes.filter(c, size(c.limits) > 0)
      noRoom: steps.why.causes.filter(c, c.kind == "no-room")
      atMaximum: steps.why.causes.filter(c, c.kind == "autoscaler-at-maximum")
  - id: hasRoom
    when: size(vars.quotas + vars.noRoom + vars.atMaximum) == 0
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - { id: it, run: pending-state, with: { namespace: "${params.namespace}" } }

decide:
  - set:                                  # more replicas help only where there is room for them
      scalers: steps.it.scalers.filter(h, params.autoscaler in ["", h.name] && steps.it.waiting == 0)
  - set:
      causes: >-
        vars.quotas + vars.noRoom + vars.atMaximum.filter(c, c.object.split("/")[1] == vars.scalers[?0].name.orValue(""))
      lacking: 'size(vars.quotas) > 0 ? "quota" : size(vars.noRoom) > 0 ? "nodes" : size(vars.scalers) > 0 ? "autoscaler" : ""'
  - set:                                  # in a whole namespace, another workload's failure must not hide this cause
      offer: 'params.workload == "" && size(vars.causes) > 0 ? vars.causes[0].offer : steps.why.offer'
      insisted: >-                        # the parameters decide how much is added, and not the diagnosis
        vars.lacking == "nodes" ? params.nodegroup != "" : params.percent != 50 || run.mode != "diagnose" && !run.offered
  - set:
      offered: >-                         # the table of fixes offers the very change that this runbook makes
        size(vars.causes) > 0 && vars.causes[0].offer == vars.offer && vars.offer.runbook == "workload-diagnose"
        && !vars.offer.team && vars.causes[0].fix.action in ["raise-quota", "set-field"]
  - id: byHand
    when: vars.lacking == "nodes" && params.nodegroup == ""
    finish: { outcome: handed-over, finding: true, offer: "${vars.offer}", message: 'To add nodes, start again with "nodegroup".' }
  - id: other
    when: vars.lacking == "" || run.mode == "diagnose" && !vars.offered && !vars.insisted
    finish: { outcome: handed-over, finding: true, offer: "${vars.offer}" }
  - set:
      quota: 'vars.lacking == "quota" ? vars.quotas[0].object.split("/")[1] : ""'
      limits: >-                          # a percentage is rounded up to a whole core, byte or piece
        vars.quotas[?0].limits.orValue([]).map(l, {"resource": l.resource, "limit": l.limit, "raised":
        vars.insisted ? string((int(quantity(l.limit) * double(100 + params.percent)) + 99) / 100) : l.needed})
  - set:
      raises: vars.limits.map(l, l.resource + " " + l.limit + " → " + l.raised).join(", ")
      maxReplicas: >-
        vars.lacking != "autoscaler" ? 0 : vars.offered && !vars.insisted ? int(vars.causes[0].fix.after)
        : (vars.scalers[0].maxReplicas * (100 + params.percent) + 99) / 100
  - id: control
    when: vars.lacking != "nodes"
    action: kubernetes.controllers
    with:
      kind: '${vars.lacking == "quota" ? "ResourceQuota" : "HorizontalPodAutoscaler"}'
      namespace: ${params.namespace}
      name: '${vars.lacking == "quota" ? vars.quota : vars.scalers[0].name}'
      field: '${vars.lacking == "quota" ? "/spec/hard" : "/spec/maxReplicas"}'
  - id: controlled
    when: steps.control.reverts.orValue(false)
    finish: { outcome: handed-over, finding: true, message: "${steps.control.where.value().en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: '${vars.insisted ? fill("Make room in {0}", params.namespace) : vars.offer.title.en}'
      finding: true
      message: >-
        ${vars.lacking == "nodes" ? fill("This run would add {0} % to {1}.", string(params.percent), params.nodegroup)
        : vars.lacking == "quota" ? fill("This run would raise {0}.", vars.raises)
        : fill("This run would raise the maximum of {0} to {1}.", vars.scalers[0].name, string(vars.maxReplicas))}

protect:
  - id: before
    action: kubernetes.events
    with: { namespace: "${params.namespace}", warnings: true }
    keep: { count: result.count }
    evidence: Why pods waited

act:
  - id: limits
    title: Raise the quota
    when: vars.lacking == "quota"
    gate: Raise the quota ${params.namespace}/${vars.quota} (${vars.raises})?
    foreach: { in: vars.limits, as: full }
    steps:
      - id: raise
        title: Raise ${full.resource}
        action: kubernetes.patch
        with: { kind: ResourceQuota, namespace: "${params.namespace}", name: "${vars.quota}",
                patch: { spec: { hard: { "${full.resource}": "${full.raised}" } } } }
        undo:
          - id: lower
            title: Set the limit back
            action: kubernetes.patch
            with: { kind: ResourceQuota, namespace: "${input.namespace}", name: "${input.name}",
                    patch: { spec: { hard: { "${full.resource}": "${full.limit}" } } } }
  - id: nodes
    when: vars.lacking == "nodes"
    run: pending-add-nodes
    with: { nodegroup: "${params.nodegroup}", percent: "${params.percent}" }
  - id: widen
    title: Raise the autoscaler's maximum
    when: vars.lacking == "autoscaler"
    gate: Let ${vars.scalers[0].scales} have up to ${vars.maxReplicas} pods? Its dependencies get more load too.
    action: kubernetes.patch
    with: { kind: HorizontalPodAutoscaler, namespace: "${params.namespace}", name: "${vars.scalers[0].name}",
            patch: { spec: { maxReplicas: "${vars.maxReplicas}" } } }
    undo:
      - id: narrow
        title: Set the maximum back
        action: kubernetes.patch
        with: { kind: HorizontalPodAutoscaler, namespace: "${input.namespace}", name: "${input.name}",
                patch: { spec: { maxReplicas: "${vars.scalers[0].maxReplicas}" } } }

verify:
  - id: placed
    title: The missing pods exist, and each has a node
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", limit: 5000 }
    keep:
      waiting: size(result.items.filter(p, p.phase == "Pending" && p.nodeName == ""))
      made: result.items.exists(p, p.created >= run.started)
    until: result.waiting == 0 && (vars.lacking == "nodes" || result.made)
    status: 'pods that wait for a node: ${result.waiting}${vars.lacking == "nodes" || result.made ? "" : "; no new pod has been created yet"}'
    every: 10s
    within: 25m                           # a ReplicaSet that was refused pauses for up to 17 minutes
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${params.workload}" }
  - id: room
    when: run.mode == "execute"
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        No pod in ${params.namespace} waits for a node. ${steps.harm.summary.en} Commit the change to Git too.
