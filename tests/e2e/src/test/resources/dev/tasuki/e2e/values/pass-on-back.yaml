runbook: RUNBOOK-back
title: Pass values to an undo
category: queue
owner: "@sre-oncall"
target: cluster
lock: back-${params.tag}
parameters: PARAMETERS
steps:
READS
  - id: change
    gate: Change it?
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: changed }, body: "${vars.all}" }
    undo:
      - http.request:
          { system: api, method: PUT, path: "/values/{name}", params: { name: "${uuid(run.id)}" },
            body: { saved: "${vars.all}", input: "${input.body}" } }
  - finish: { outcome: failed, message: It did not help. }
