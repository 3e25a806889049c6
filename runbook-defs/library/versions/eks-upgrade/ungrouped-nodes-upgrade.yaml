block: ungrouped-nodes-upgrade
title: Replace the old nodes of Karpenter and Fargate after approval
summary: >-
  Karpenter replaces drifted nodes by itself, so it gets time for that first. A node that has not drifted has a pinned AMI, and is
  left alone. A pod on Fargate gets a node of the control plane's version when it starts.
parameters:
  version: { type: string, description: The Kubernetes version to reach }
  patience: { type: duration, description: How long Karpenter gets to replace its nodes by itself }
  down: { type: list, of: string, max: 1000, description: The UIDs of the Deployments that were down before the upgrade }
steps:
  - id: outdated
    title: Let Karpenter replace its nodes
    action: kubernetes.outdated-nodes
    with: { version: "${params.version}" }
    until: size(result.drifted) + size(result.pinned) == 0
    status: 'old nodes of Karpenter: ${size(result.drifted) + size(result.pinned)}'
    every: ${min([params.patience, duration("1m")])}
    within: ${params.patience}
    on-timeout: continue
  - set: { nodes: "take(steps.outdated.drifted, 30)", workloads: "take(steps.outdated.fargate, 30)" }
  - id: karpenter
    title: Replace the nodes that Karpenter has left
    when: size(vars.nodes) > 0
    gate:
      ask: >-
        Delete ${counted(size(vars.nodes), "old NodeClaim")}, one at a time? Karpenter drains each node and starts what its pods need.
        This goes past the disruption budgets of the NodePools, and no new node is started ahead.
      on-denied: continue
    foreach: { in: vars.nodes, as: node }
    steps:
      - id: release
        title: Delete the NodeClaim of ${node.node}
        action: kubernetes.delete
        with: { apiVersion: karpenter.sh/v1, kind: NodeClaim, name: "${node.name}", uid: "${node.uid}", within: 5s }
        undo: { none: The old node is gone. }
      - id: gone
        title: The node is gone
        action: kubernetes.list
        with: { kind: Node, fields: "metadata.name=${node.node}" }
        keep: { there: size(result.items) > 0 }
        until: "!result.there"
        status: '${result.there ? "Karpenter still drains the node" : "the node is gone"}'
        every: 10s
        within: 30m
      - id: served
        title: Its pods run elsewhere
        action: kubernetes.list
        with: { kind: Deployment, limit: 5000 }
        keep: { down: "result.items.filter(d, d.readyReplicas * 2 < d.replicas && !(d.uid in params.down)).map(d, d.name)" }
        until: size(result.down) == 0
        status: 'Deployments that have lost more than half of their pods: ${listed(result.down, "none")}'
        within: 20m
      - id: placed
        title: No new pod waits for a node
        action: kubernetes.list
        with: { kind: Pod, fields: "status.phase=Pending,spec.nodeName=" }
        keep: { waiting: "size(result.items.filter(p, p.created >= run.started))" }
        until: result.waiting == 0
        status: 'new pods that wait for a node: ${result.waiting}'
        within: 20m
  - id: fargate
    title: Restart the workloads on old nodes of Fargate
    when: size(vars.workloads) > 0
    gate:
      ask: Restart ${counted(size(vars.workloads), "workload")} on Fargate, one at a time, so that they get nodes of ${params.version}?
      on-denied: continue
    foreach: { in: vars.workloads, as: one }
    steps:
      - { id: roll, run: workload-restart, with: { namespace: "${one.namespace}", workload: "${one.workload}", trial: 10s } }
      - { id: healthy, run: workload-healthy, with: { namespace: "${one.namespace}", workload: "${one.workload}", steady: 5s } }
outputs:
  left: >-
    translated((size(steps.outdated.pinned) == 0 ? ""
    : fill("Nodes of Karpenter whose EC2NodeClass needs a newer AMI: {0}.", size(steps.outdated.pinned)) + " ")
    + (size(steps.outdated.others) == 0 ? "" : fill("On Fargate, restart these yourself: {0}.", take(steps.outdated.others, 10).join(", "))))
