runbook: roll-back
title: Roll the shop back, and tell people
category: pod
owner: "@platform-sre"
target: cluster
lock: shop
triggers:
  - source: alertmanager
    when: alert.labels.alertname == "ShopDown"
    target: ${alert.labels.cluster}
    start: execute
finally:
  - { id: heard, action: alertmanager.unsilence, with: { key: shop } }

preflight:
  - { id: before, action: alert.state }
  - { assert: steps.before.firing && !steps.before.silenced, message: It does not fire. }
  - { id: load, action: datadog.query, with: { query: "avg:system.load.1{*}" } }
  - { assert: "steps.load.samples[0].points[1].value == 3.0", message: No load is known. }

act:
  - id: all
    gate: Roll it back?
    parallel:
      - { id: quiet, action: alertmanager.silence, with: { key: shop, expires: 1h } }
      - id: page
        action: pager.event
        with: { op: trigger, key: shop-down, service: sre, summary: The shop is down }
      - id: ticket
        action: ticket.create
        with: { key: shop-down, project: ops, title: The shop is down }
      - id: deploy
        action: github.workflow
        with: { op: dispatch, project: shop, workflow: deploy.yml, ref: main }
        undo: { none: Nobody wants the broken version back. }

verify:
  - id: deployed
    action: github.workflow
    with: { op: get, project: shop, id: "${steps.deploy.id}" }
    until: result.succeeded
    every: 5s
    within: 5m
  - { id: after, action: alert.state }
  - { assert: steps.after.silenced, message: It is not silenced. }
  - { id: close, action: ticket.update, with: { id: "${steps.ticket.id}", status: Done } }
  - { id: echoed, action: pager.get, with: { key: echo }, on-failure: continue }
