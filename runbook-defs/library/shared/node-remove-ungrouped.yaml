block: node-remove-ungrouped
title: Remove a node that is in no Auto Scaling group
summary: >-
  Karpenter and Auto Mode drain and terminate a node whose NodeClaim is deleted. Fargate removes a node whose pod is
  evicted. Any other machine is drained, and then replaced manually.
parameters:
  node: { type: name, description: Its name }
  uid: { type: string, description: Its UID }
  provisioner: { type: string, description: As node-survey names it }
  pool: { type: string, default: "", description: "Its Karpenter NodePool, if it has one" }
  pods: { type: int, optional: true, description: How many pods a drain would evict }
  steady: { type: duration, default: 5m, min: 5s, max: 30m, description: How long a new node must stay Ready }
steps:
  - when: params.provisioner in ["karpenter", "auto-mode"]
    steps:
      - id: claim
        title: The NodeClaim of the node
        action: kubernetes.list
        with: { apiVersion: karpenter.sh/v1, kind: NodeClaim, limit: 5000 }
        keep:
          own: >-
            result.items.filter(c, c.?status.?nodeName.orValue("") == params.node)
            .map(c, {"name": string(c.metadata.name), "uid": string(c.metadata.uid)})
      - assert: size(steps.claim.own) == 1
        message: No single NodeClaim names ${params.node}. Check Karpenter's log.
      - id: release
        title: Delete the NodeClaim
        gate: >-
          Delete NodeClaim ${steps.claim.own[0].name}? Karpenter then drains ${params.node} and terminates its instance.
          Serving pods at stake: ${params.pods.hasValue() ? "up to " + string(params.pods.orValue(0)) : "all on the node"}.
        guards: [nodes-mostly-ready]
        action: kubernetes.delete
        with:
          apiVersion: karpenter.sh/v1
          kind: NodeClaim
          name: ${steps.claim.own[0].name}
          uid: ${steps.claim.own[0].uid}
          within: 5s                      # the step `gone` waits for the drain
        undo: { none: The instance is gone; Karpenter starts what the pods need. }
  - id: empty
    title: Empty a Fargate or hybrid node
    when: params.provisioner in ["fargate", "hybrid"]
    gate: Drain ${params.node}? What its pods keep in emptyDir is lost.
    guards: [nodes-mostly-ready]
    run: node-evacuate
    with: { node: "${params.node}" }
  - id: machine
    title: Replace the machine manually
    when: params.provisioner == "hybrid"
    ask:
      text: Tasuki cannot replace the machine of ${params.node}. It is drained and stays cordoned.
      who: ["@owner"]
      checklist: [The machine is switched off or replaced., Its old Node object is deleted.]
  - id: gone                              # not every new node: a busy pool always has one that is starting
    title: The old node is gone, and a new one stays Ready if any has come
    action: kubernetes.list
    with: { kind: Node, limit: 5000, labelKeys: [karpenter.sh/nodepool] }
    keep:
      old: result.items.exists(n, n.uid == params.uid)
      fresh: >-
        result.items.filter(n, n.uid != params.uid && n.created >= run.started
        && n.labels[?"karpenter.sh/nodepool"].orValue("") == params.pool).map(n, n.ready)
    until: "!result.old && (size(result.fresh) == 0 || true in result.fresh)"
    status: >-
      ${result.old ? "the old node is still in the cluster" : "the old node is gone"};
      new nodes that are Ready: ${size(result.fresh.filter(r, r))} of ${size(result.fresh)}
    every: 10s
    stable: ${params.steady}
    within: ${params.steady + duration("30m")}
  - id: placed                            # no new node comes if the others have room
    title: No new pod waits for a node
    action: kubernetes.list
    with: { kind: Pod, fields: "status.phase=Pending,spec.nodeName=" }
    keep: { waiting: "size(result.items.filter(p, p.created >= run.started))" }
    until: result.waiting == 0
    status: 'new pods that wait for a node: ${result.waiting}'
    every: 10s
    within: 20m
