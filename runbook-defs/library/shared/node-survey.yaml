block: node-survey
title: Who made a node, and what runs on it
parameters:
  node: { type: name, description: Its name }
steps:
  - id: object
    title: Labels and conditions of ${params.node}
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
  - id: plan
    title: What a drain would do
    action: kubernetes.drain-plan
    with: { node: "${params.node}" }
outputs:
  provisioner: >-
    steps.object.labels[?"eks.amazonaws.com/compute-type"].orValue("") == "auto" ? "auto-mode"
    : "karpenter.sh/nodepool" in steps.object.labels ? "karpenter"
    : steps.object.labels[?"eks.amazonaws.com/compute-type"].orValue("") == "fargate" ? "fargate"
    : steps.object.instanceId == "" ? "hybrid"
    : "eks.amazonaws.com/nodegroup" in steps.object.labels ? "managed-group" : "auto-scaling-group"
  pool: >-                                # the labels that its replacement has too
    ["eks.amazonaws.com/nodegroup", "eks.amazonaws.com/compute-type", "karpenter.sh/nodepool"]
    .map(key, {"key": key, "value": steps.object.labels[?key].orValue("")})
  uid: steps.object.uid
  instance: steps.object.instanceId
  conditions: steps.object.conditions.map(c, c + "=" + steps.object.conditions[c]).join(", ")
  pods: steps.plan.evictsCount
  obstacles: 'chunks(steps.plan.obstacles.map(o, o.pod + " (" + o.kind + ")"), [5])[?0].orValue(["0"]).join(", ")'
