runbook: release-revert
title: Deploy the shop's previous release
category: ci-cd
owner: "@sre-oncall"
target: cluster
lock: shop
steps:
  - id: revert
    gate: Deploy the previous release of the shop?
    steps:
      - id: quiet
        title: Silence ShopRestarts for the deployment
        action: alertmanager.silence
        with: { key: shop, expires: 6h, matchers: { alertname: ShopRestarts } }
      - id: deploy
        title: Deploy the previous release
        action: github.workflow
        with: { op: dispatch, project: shop, workflow: deploy.yml, ref: main }
        undo: { none: The previous release works as well. }
  - id: deployed
    action: github.workflow
    with: { op: get, project: shop, id: "${steps.deploy.id}" }
    until: result.succeeded
    every: 5s
    within: 5m
  - { id: after, action: alert.state, with: { matchers: { alertname: ShopErrors } } }
  - { assert: "!steps.after.firing", message: ShopErrors still fires with the previous release. }
