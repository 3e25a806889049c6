runbook: replace-some
title: Replace some nodes
category: node
owner: "@sre"
target: cluster
lock: nodes
steps:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
  - id: pick
    ask:
      text: Which nodes?
      who: ["@sre-oncall"]
      within: 30m
      checklist: [The team knows of it.]
      fields:
        nodes: { type: list, of: name, min: 1, max: 3, choices: "${steps.fleet.items.map(n, n.name)}" }
  - id: replace
    gate: Drain ${steps.pick.nodes.join(", ")}?
    guards: [node-fleet]
    finally:
      - { id: unsilence, action: alertmanager.unsilence, with: { key: "${run.id}" } }
    steps:
      - id: silence
        action: alertmanager.silence
        with: { key: "${run.id}", expires: 90m }
        undo: { none: It expires. }
      - id: each
        foreach: { in: steps.pick.nodes, as: node, max: 3 }
        steps:
          - id: cordon
            action: kubernetes.cordon
            with: { node: "${node}" }
          - id: drain
            action: kubernetes.drain-node
            with: { node: "${node}" }
            undo: { none: Evicted pods run elsewhere. }
          - assert: size(steps.drain.blocked) == 0
            message: Disruption budgets block the drain of ${node}.
            on-failure: hold
  - id: looked
    run: look-after
    with: { count: "${size(steps.pick.nodes)}" }
  - id: settled
    action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready)
    within: 20m
outputs:
  replaced: steps.each.filter(e, e.state == "done").map(e, e.item)
