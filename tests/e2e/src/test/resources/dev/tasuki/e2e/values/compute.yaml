runbook: compute
title: Write a computed value
category: queue
owner: "@sre-oncall"
target: cluster
lock: compute-${uuid(run.id)}
parameters:
  what: { type: string, choices: [list, number] }
steps:
  - id: before
    http.request: { system: api, method: GET, path: "/values/{name}", params: { name: given } }
  - id: work
    set:
      value: 'params.what == "list" ? dyn(steps.before.body.gaps + [1]) : dyn(-steps.before.body.real0)'
  - id: write
    gate: Write it?
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: computed }, body: { value: "${vars.value}" } }
    undo: { none: It is a test. }
