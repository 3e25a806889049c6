block: nodes-admit-pods
title: Uncordon nodes or remove a taint from them, whoever set it
parameters:
  nodes: { type: list, of: string, description: Their names }
  taint: { type: string, description: "KEY:EFFECT; empty to uncordon" }
steps:
  - id: read
    title: Read the nodes
    foreach: { in: params.nodes, as: name, at-most: 5 }
    steps:
      - id: node
        title: Read ${name}
        action: kubernetes.get
        with: { apiVersion: v1, kind: Node, name: "${name}" }
        keep:
          taints: result.?spec.?taints.orValue([])
          others: result.?spec.?taints.orValue([]).filter(t, string(t["key"]) + ":" + string(t["effect"]) != params.taint)
  - id: admit
    title: Let pods onto the nodes
    lock: nodes
    gate: >-
      ${params.taint == "" ? "Uncordon" : "Remove the taint " + params.taint + " from"} ${params.nodes.join(", ")}? Any pod can then
      be scheduled there. Check that nobody has reserved them or is maintaining them.
    foreach: { in: steps.read, as: one }
    steps:
      - id: change
        title: Let pods onto ${one.item}
        action: kubernetes.set-field
        with:
          kind: Node
          name: ${one.item}
          field: '${params.taint == "" ? "/spec/unschedulable" : "/spec/taints"}'
          from: '${params.taint == "" ? "true" : toJson(one.steps.node.taints.orValue([]))}'
          to: '${params.taint == "" ? "" : toJson(one.steps.node.others.orValue([]))}'
