runbook: zones
title: Optionals in a map are used after a change
category: node
owner: "@sre"
target: cluster
steps:
  - id: aside
    action: kubernetes.cordon
    with: { node: n1 }
  - id: nodes
    foreach: { in: '["n1", "n2"]', as: n }
    steps:
      - id: one
        action: kubernetes.get
        with: { kind: Node, name: "${n}" }
        on-failure: continue
  - set:
      list: 'steps.nodes.map(e, {"name": e.item, "zone": e.steps.one.zone})'
      plan: '{"name": "rest", "pause": optional.of(duration("1m")), "nodes": optional.of(["n3"])}'
  - wait: ${vars.plan.pause}
  - id: rest
    foreach: { in: vars.plan.nodes, as: n }
    steps:
      - id: more
        action: kubernetes.cordon
        with: { node: "${n}" }
  - assert: vars.list.all(l, l.zone != "closed")
    message: The zone is ${vars.list[0].zone}.
  - finish: { outcome: done, message: 'In ${vars.list.map(l, l.name + l.zone).join(", ")}.' }
