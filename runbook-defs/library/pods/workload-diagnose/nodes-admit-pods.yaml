block: nodes-admit-pods
title: Uncordon nodes or remove a taint from them, whoever set it
parameters:
  nodes: { type: list, of: string, description: Their names }
  taint: { type: string, description: "KEY:EFFECT; empty to uncordon" }
steps:
  - id: read
    foreach: { in: params.nodes, as: name, at-most: 5 }
    steps:
      - id: node
        title: Read ${name}
        action: kubernetes.get
        with: { apiVersion: v1, kind: Node, name: "${name}" }
        keep:                             # KEY:EFFECT and JSON of each; no field of a taint can hold a quote
          taints: >-
            result.?spec.?taints.orValue([]).map(t, [string(t["key"]) + ":" + string(t["effect"]),
            "{" + ["key", "value", "effect", "timeAdded"].filter(k, k in t).map(k, '"' + k + '":"' + string(t[k]) + '"').join(",") + "}"])
  - id: admit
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
          from: '${params.taint == "" ? "true" : "[" + one.steps.node.taints.orValue([]).map(t, t[1]).join(",") + "]"}'
          to: '${params.taint == "" ? "" : "[" + one.steps.node.taints.orValue([]).filter(t, t[0] != params.taint).map(t, t[1]).join(",") + "]"}'
