runbook: switch-ungated
title: Switch without an approval
category: queue
owner: "@sre-oncall"
target: cluster
lock: switch-ungated
steps:
  - id: close
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: ungated }, body: { enabled: false } }
    undo:
      - http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: ungated }, body: { enabled: true } }
  - id: fails
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: broken }, body: { enabled: false } }
    undo: { none: The API refuses this request. }
