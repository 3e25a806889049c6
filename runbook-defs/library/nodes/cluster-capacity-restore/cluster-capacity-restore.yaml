runbook: cluster-capacity-restore
title: Find why a cluster lacks nodes, and let it grow
category: node
owner: "@platform-sre"
summary: >-
  Compares the requests of all pods with the nodes, and reads what Karpenter and the Cluster Autoscaler report. After approval it
  makes one change, which stays: it raises the limit of a NodePool or the maximum of a managed node group, or, in a cluster without
  an autoscaler, adds the nodes that it needs to survive the loss of one. Launches that fail, nodes that do not join or do not
  terminate, and quotas that promise too much are handed over with instructions.
symptoms:
  - Karpenter launches no nodes
  - NodePool is at its limit
  - Cluster Autoscaler is at the maximum of a node group
  - cluster is overcommitted and cannot tolerate a node failure
target: cluster
lock: nodes
premise:
  - cluster-lacks-nodes: { pool: "${params.pool}" }
parameters:
  pool: { type: string, default: "", max: 255, description: The NodePool or node group that may grow; empty for the one that is full }
  percent: { type: int, default: 50, min: 1, max: 100, description: "The increase, in percent" }
triggers:
  - source: any
    when: alert.failure in ["overcommit", "karpenter", "cluster-autoscaler"]
    target: ${alert.object.cluster}
    with: { pool: "${alert.object.?nodepool}" }
    start: propose

preflight:
  - id: why
    title: Compare requests with nodes, and ask the autoscalers
    action: kubernetes.capacity
    with: { pool: "${params.pool}", percent: "${params.percent}" }

decide:
  - set: { fix: steps.why.fix }
  - id: ofPod                             # the autoscaler's own, or the oldest that waits
    title: Find out why the pod does not run
    when: vars.fix.action == "diagnose-pod"
    action: kubernetes.diagnose
    with: { namespace: "${vars.fix.namespace}", of: "Pod/${vars.fix.name}" }
    on-failure: continue
  - id: pod
    when: steps.ofPod.hasValue()
    finish: { outcome: handed-over, finding: true, offer: "${steps.ofPod.value().offer}" }
  - id: manual
    when: vars.fix.action in ["manual", "diagnose-pod"]
    finish: { outcome: handed-over, finding: true }
  - set:
      what: >-
        translated(vars.fix.action == "raise-pool-limit" ? fill("the {0} limit", vars.fix.resource)
        : vars.fix.action == "add-nodes" ? "the number of nodes" : "the maximum")
  - id: control
    when: vars.fix.action == "raise-pool-limit"
    action: kubernetes.controllers
    with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${vars.fix.name}", field: /spec/limits }
  - id: controlled
    when: steps.control.reverts.orValue(false)
    finish: { outcome: handed-over, finding: true, message: "${steps.control.where.value().en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Raise ${vars.what.en} of ${vars.fix.name} to ${vars.fix.after}
      finding: true
      message: This run would raise ${vars.what.en} of ${vars.fix.name} from ${vars.fix.before} to ${vars.fix.after}.
  - id: group
    when: vars.fix.action != "raise-pool-limit"
    action: aws.call
    with: { service: eks, operation: DescribeNodegroup, params: { clusterName: "${target.eks}", nodegroupName: "${vars.fix.name}" } }
    keep:
      desired: result.nodegroup.scalingConfig.desiredSize
      most: result.nodegroup.scalingConfig.maxSize
  - id: agrees                            # never shrink a group that EKS has already made larger
    when: vars.fix.action != "raise-pool-limit"
    assert: '(vars.fix.action == "add-nodes" ? steps.group.desired : steps.group.most).orValue(0) == int(vars.fix.before)'
    message: >-
      EKS wants ${steps.group.desired.orValue(0)} of at most ${steps.group.most.orValue(0)} nodes in ${vars.fix.name}, which is not what
      the cluster shows. It may be growing already; if its nodes do not arrive, use asg-scale-recover.

protect:
  - { id: before, action: kubernetes.capacity, with: { pool: "${params.pool}" }, keep: { waiting: result.waiting },
      evidence: The capacity before the change }

act:
  - id: raise
    title: Raise ${vars.what.en} of ${vars.fix.name}
    gate: >-
      Raise ${vars.what.en} of ${vars.fix.name} from ${vars.fix.before} to ${vars.fix.after}? More nodes cost more.
      ${steps.why.finding.en}
    guards:
      - cluster-lacks-nodes: { pool: "${vars.fix.name}", before: "${vars.fix.before}" }
    steps:
      - id: limit
        title: Change the NodePool
        when: vars.fix.action == "raise-pool-limit"
        action: kubernetes.patch
        with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${vars.fix.name}",
                patch: { spec: { limits: { "${vars.fix.resource}": "${vars.fix.after}" } } } }
        undo:
          - id: lower
            title: Set the limit back; nodes that were launched stay
            action: kubernetes.patch
            with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${vars.fix.name}",
                    patch: { spec: { limits: { "${vars.fix.resource}": "${vars.fix.before}" } } } }
      - id: resize
        title: Change the node group
        when: vars.fix.action != "raise-pool-limit"
        action: aws.call
        with:
          service: eks
          operation: UpdateNodegroupConfig
          params:
            clusterName: ${target.eks}
            nodegroupName: ${vars.fix.name}
            scalingConfig:                # where an autoscaler runs, the desired size is its own
              maxSize: ${max([steps.group.most.orValue(0), int(vars.fix.after)])}
              desiredSize: '${vars.fix.action == "add-nodes" ? optional.of(int(vars.fix.after)) : optional.none()}'
        undo: { none: Shrinking a group terminates pods regardless of their disruption budgets. }

verify:
  - id: updated
    when: vars.fix.action != "raise-pool-limit"
    run: eks-update
    with: { update: "${steps.resize.update.value().id}", nodegroup: "${vars.fix.name}" }
  - id: after
    title: The cluster uses the new room, and fewer pods wait
    action: kubernetes.capacity
    with: { pool: "${vars.fix.name}" }
    until: >-
      result.complete && (result.fix.action != vars.fix.action || result.fix.before != vars.fix.before)
      && (result.waiting == 0 || result.waiting < steps.why.waiting)
    status: ${result.finding.en}
    within: 20m
  - id: more
    when: steps.after.waiting > 0 || vars.fix.action == "add-nodes" && "overcommit" in steps.after.causes
    finish: { outcome: handed-over, message: "${vars.fix.name} has grown, but that was not enough. ${steps.after.finding.en}" }
  - id: done
    finish:
      outcome: done
      message: Raised ${vars.what.en} of ${vars.fix.name} to ${vars.fix.after}, and no pod waits for a node. Make the same change at its source.
