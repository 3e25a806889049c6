runbook: pod-pending-resolve
title: Make room for pods that wait
category: pods
owner: "@platform-sre"
summary: >-
  Finds out what keeps the pods of a namespace from running. After approval, it makes the first change that applies, by
  at most 50 %: it raises an exhausted ResourceQuota, adds nodes to the managed node group that you specify, or raises
  an autoscaler that is at its maximum. If KEDA, Argo CD or Flux would revert that, it names the place to edit instead.
  Otherwise the change stays, so commit it to Git too. Taints, affinities, cordoned nodes
  and volumes are reported but need manual work. It deletes no pods and relaxes no disruption budgets.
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
  percent: { type: int, default: 50, min: 1, max: 50, description: "The increase, in percent" }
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
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - id: well                              # never while pods are missing
    when: size(steps.why.causes) == 0
    finish: { outcome: no-action, finding: true }
  - { id: it, run: pending-state, with: { namespace: "${params.namespace}" } }

decide:
  - set:
      scalers: steps.it.scalers.filter(h, params.autoscaler in ["", h.name])
      limits: steps.it.limits.map(l, l.resource + "=" + l.limit).join(", ")
      kinds: steps.why.causes.map(c, c.kind)
  - set:                                  # more replicas help only where there is room for them
      cause: >-
        "quota" in vars.kinds && vars.limits != "" ? "quota" : "no-room" in vars.kinds ? "nodes"
        : "autoscaler-at-maximum" in vars.kinds && steps.it.waiting == 0 && size(vars.scalers) > 0 ? "autoscaler" : ""
  - id: other
    when: vars.cause == ""
    finish: { outcome: handed-over, finding: true, next: workload-diagnose,
              with: { namespace: "${params.namespace}", workload: "${params.workload}" } }
  - id: byHand
    when: vars.cause == "nodes" && params.nodegroup == ""
    finish: { outcome: handed-over, finding: true, message: 'To add nodes, start again with "nodegroup".' }
  - id: control
    when: vars.cause != "nodes"
    action: kubernetes.controllers
    with:
      kind: '${vars.cause == "quota" ? "ResourceQuota" : "HorizontalPodAutoscaler"}'
      namespace: ${params.namespace}
      name: '${vars.cause == "quota" ? steps.it.quota : vars.scalers[0].name}'
      field: '${vars.cause == "quota" ? "/spec/hard" : "/spec/maxReplicas"}'
  - id: controlled
    when: steps.control.reverts.orValue(false)
    finish: { outcome: handed-over, finding: true, message: "${steps.control.where.value().en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      finding: true
      message: >-
        This run would add ${params.percent} % to
        ${vars.cause == "quota" ? vars.limits : vars.cause == "nodes" ? params.nodegroup : vars.scalers[0].name}.

protect:
  - id: before
    action: kubernetes.events
    with: { namespace: "${params.namespace}", warnings: true }
    keep: { count: result.count }
    evidence: Why pods waited

act:
  - id: limits
    when: vars.cause == "quota"
    gate: Raise ${vars.limits} of the quota ${params.namespace}/${steps.it.quota} by ${params.percent} %?
    foreach: { in: steps.it.limits, as: full }
    steps:
      - id: raise
        title: Raise ${full.resource}
        action: kubernetes.patch
        with:
          kind: ResourceQuota
          namespace: ${params.namespace}
          name: ${steps.it.quota}
          patch:
            spec:
              hard:                       # rounded up to a whole core, byte or piece
                "${full.resource}": ${string((int(quantity(full.limit) * double(100 + params.percent)) + 99) / 100)}
        undo:
          - id: lower
            title: Set the limit back
            action: kubernetes.patch
            with: { kind: ResourceQuota, namespace: "${input.namespace}", name: "${input.name}",
                    patch: { spec: { hard: { "${full.resource}": "${full.limit}" } } } }
  - id: nodes
    when: vars.cause == "nodes"
    run: pending-add-nodes
    with: { nodegroup: "${params.nodegroup}", percent: "${params.percent}" }
  - id: widen
    title: Raise the autoscaler's maximum
    when: vars.cause == "autoscaler"
    gate: Let ${vars.scalers[0].scales} have ${params.percent} % more pods? Its dependencies get more load too.
    action: kubernetes.patch
    with: { kind: HorizontalPodAutoscaler, namespace: "${params.namespace}", name: "${vars.scalers[0].name}",
            patch: { spec: { maxReplicas: "${(vars.scalers[0].maxReplicas * (100 + params.percent) + 99) / 100}" } } }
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
    until: result.waiting == 0 && (vars.cause == "nodes" || result.made)
    status: 'pods that wait for a node: ${result.waiting}${vars.cause == "nodes" || result.made ? "" : "; no new pod has been created yet"}'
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
