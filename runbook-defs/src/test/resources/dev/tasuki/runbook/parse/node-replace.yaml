runbook: node-replace
title: Replace nodes that stay NotReady
category: node
owner: "@platform-sre"
target: cluster
lock: nodes
parameters:
  patience: { type: duration, default: 5m, min: 1m, max: 30m }
triggers:
  - source: alertmanager
    when: alert.labels.alertname in ["KubeNodeNotReady", "KubeNodeUnreachable"]
    target: ${alert.labels.cluster}
    start: execute                        # at most what the integration may start

preflight:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
    evidence: Nodes before
  - parallel:                             # together
      - { id: updates, action: aws.call, with: { service: eks, operation: ListUpdates, params: { name: "${target.name}" } } }
      - id: events
        action: kubernetes.list
        with: { kind: Event }
        keep: { recent: "result.items.filter(e, now - e.lastSeen < duration('2h')).map(e, e.reason)" }
        on-failure: continue              # nice to know, never worth a hold
  - assert: size(steps.fleet.items.filter(n, !n.ready)) * 5 <= size(steps.fleet.items)
    message: More than 20 % are NotReady. That is no node fault.
  - id: recovers
    action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready)
    within: ${params.patience}
    on-timeout: continue

decide:
  - when: state.recovers == "done"
    finish: { outcome: no-action, message: All nodes are Ready again. }
  - id: pick
    ask:
      text: Which nodes? Lately ${steps.events.recent.orValue([]).join(", ")}; ${size(steps.updates.updateIds)} cluster updates.
      who: ["@sre-oncall"]
      within: 30m
      fields:
        nodes: { type: list, of: name, min: 1, max: 3, choices: "${steps.fleet.items.filter(n, !n.ready).map(n, n.name)}" }

act:
  - id: replace
    gate: Drain ${steps.pick.nodes.join(", ")} and terminate the instances?
    guards: [ node-fleet ]
    timeout: 90m
    finally:
      - { id: unsilence, action: alertmanager.unsilence, with: { key: "${run.id}" } }
    steps:
      - id: silence
        action: alertmanager.silence
        with: { key: "${run.id}", expires: 90m }
        undo: { none: It expires; finally lifts it. }
      - id: each
        foreach: { in: steps.pick.nodes, as: node, max: 3 }
        steps:
          - id: cordon                    # inverse: in the catalogue
            action: kubernetes.cordon
            with: { node: "${node}" }
          - id: drain
            action: kubernetes.drain-node
            with: { node: "${node}", gracePeriod: 60s }
            timeout: 20m
            undo: { none: Evicted pods run elsewhere. }
          - assert: size(steps.drain.blocked) == 0
            message: Disruption budgets block the drain.
            on-failure: hold
          - id: terminate
            action: aws.asg.replace-instance
            with: { node: "${node}" }
            undo: { none: The instance is gone. }

verify:
  - id: settled
    action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready) && size(result.items) >= size(steps.fleet.items)
    stable: 5m
    within: 20m
  - { id: quiet, action: alert.state, until: "!result.firing", within: 15m }

outputs:
  replaced: steps.each.filter(e, e.state == "done").map(e, e.item)
