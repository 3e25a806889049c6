runbook: every-key
title: Every key of the language
category: node
owner: "@platform-sre"
summary: Has each kind of step, and each key that stands beside one.
target: cluster
max-duration: 3h
lock: [ nodes, "workload/${params.name}" ]
guards:
  - quorum
  - node-fleet: { atMost: 2 }
premise:
  - node-not-ready: { node: "${params.name}" }
temporary: ${params.name} is paused
on-failure: undo
parameters:
  name: { type: name, description: A workload }
  notify: { type: list, of: group, max: 3, optional: true }
triggers:
  - source: schedule
    cron: "0 3 * * 1-5"
    zone: Asia/Tokyo
    jitter: 5m
    overlap: wait
    catch-up: 2h
    paused: true
    target: prod-a
    with: { name: shop }
    start: propose
steps:
  - id: nodes
    title: All nodes
    when: params.name != ""
    action: kubernetes.list
    with: { kind: Node }
    keep: { names: "result.items.map(n, n.name)" }
    evidence: Nodes before
    timeout: 5m
    on-failure: hold
  - set: { first: "steps.nodes.names[0]", half: size(steps.nodes.names) / 2 }
  - id: question
    ask:
      text: Go on with ${vars.first}?
      who: ["@sre-oncall", "@dba"]
      within: 30m
      checklist: [ The pager is quiet, "${vars.first} is not a master" ]
      fields:
        why: { type: text, optional: true }
        which: { type: name, default: "${vars.first}", choices: "${steps.nodes.names}" }
        how: { type: string, choices: [ slow, fast ], default: slow }
    on-timeout: continue
  - wait: 10m
  - choose:
      - when: state.question == "done"
        title: Answered
        steps:
          - { id: answered, run: page-people, with: { name: "${params.name}" }, mode: propose, wait: false }
      - when: vars.half > 3
        steps: []
    otherwise: []
    timeout: 1h
    on-timeout: hold
  - id: each
    foreach: { in: steps.nodes.names, as: node, at-most: 2, max: 10, stop-after: 3 }
    gate: { ask: All of them?, approvers: ["@owner"], expires: 20m, on-denied: continue }
    lock: each
    target: prod-b
    timeout: ${duration("1h")}
    finally:
      - { id: tidy, action: kubernetes.list, with: { kind: Pod } }
    steps:
      - id: change
        action: kubernetes.cordon
        with: { node: "${node}" }
        probe:
          action: kubernetes.get
          with: { kind: Node, name: "${node}" }
          happened: "!result.ready"
        risk: disruptive
        undo:
          - { id: back, action: kubernetes.uncordon, with: { node: "${node}" } }
      - id: again
        action: kubernetes.get
        with: { kind: Node, name: "${node}" }
        until: result.ready
        every: 10s
        stable: 1m
        within: 10m
        status: "Ready: ${result.ready}"
        give-up: now - run.started > duration("3h")
        on-timeout: undo
  - parallel:
      - { action: kubernetes.list, with: { kind: Pod } }
      - { id: child, run: node-look, guards: [ quorum ] }
  - id: chosen
    run: ${steps.question.which.orValue("node-look")}
    mode: diagnose
  - assert: vars.half < 100
    message: Too many.
    on-failure: hold
  - finish:
      outcome: handed-over
      message: Over to ${params.name}.
      next: node-replace
      with: { patience: 5m }
finally:
  - { id: last, action: kubernetes.list, with: { kind: Event } }
outputs:
  half: vars.half
