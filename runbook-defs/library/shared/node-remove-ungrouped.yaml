block: node-remove-ungrouped
title: Remove a node that is in no Auto Scaling group
summary: >-
  Karpenter and Auto Mode drain and terminate a node whose NodeClaim is deleted. Fargate removes a node whose pod is
  evicted. Any other machine is drained, and then replaced manually.
parameters:
  node: { type: name, description: Its name }
  uid: { type: string, description: Its UID }
  provisioner: { type: string, description: As node-survey names it }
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
        gate: Delete NodeClaim ${steps.claim.own[0].name}? Karpenter then drains ${params.node} and terminates its instance.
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
  - id: gone
    title: The old node is gone
    action: kubernetes.list
    with: { kind: Node, fields: "metadata.name=${params.node}" }
    until: result.items.all(n, n.uid != params.uid)
    status: '${result.items.exists(n, n.uid == params.uid) ? "the old node is still in the cluster" : "the old node is gone"}'
    every: 10s
    within: 30m
  - id: placed                            # no new node comes if the others have room
    title: No new pod waits for a node
    action: kubernetes.list
    with: { kind: Pod, fields: "status.phase=Pending,spec.nodeName=" }
    keep: { waiting: "size(result.items.filter(p, p.created >= run.started))" }
    until: result.waiting == 0
    status: 'new pods that wait for a node: ${result.waiting}'
    every: 10s
    within: 20m
