runbook: switch-gated
title: Switch with an approval
category: queue
owner: "@sre-oncall"
target: cluster
lock: switch-gated
steps:
  - id: close
    gate: Switch the checkout off?
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: gated }, body: { enabled: false } }
    undo:
      - http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: gated }, body: { enabled: true } }
  - id: fails
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: broken }, body: { enabled: false } }
    undo: { none: The API refuses this request. }
