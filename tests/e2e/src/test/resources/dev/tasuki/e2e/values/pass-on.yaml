# The test fills in the words in capitals. vars.all has the values of each entrance.
runbook: RUNBOOK
title: Pass values on
category: queue
owner: "@sre-oncall"
target: cluster
lock: pass-on-${params.tag}
runner: web
parameters: PARAMETERS
triggers: TRIGGERS
steps:
READS
  - { id: back, run: RUNBOOK-back, with: PASSED, on-failure: continue }
  - id: exits
    gate: Pass the values on?
    steps:
      - id: http
        http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: "${uuid(run.id)}" }, body: "${vars.all}" }
        undo: { none: It is a test. }
      - id: script
        env: VARIABLES
        script.run: |
          mkdir "/srv/$KEY"
          for name in $NAMES; do printenv "$name" >"/srv/$KEY/$name"; done
        undo: { none: It is a test. }
      - id: kubernetes
        kubernetes.patch:
          { apiVersion: apps/v1, kind: ControllerRevision, namespace: shop, name: "${params.tag}",
            patch: { data: { "${uuid(run.id)}": "${withoutNulls(vars.all)}" } } }
        undo: { none: It is a test. }
        verify: { none: The test reads it. }
      - id: aws
        aws.call:
          { service: events, operation: PutEvents, params: { entries: [{ source: "${uuid(run.id)}", detail: "${toJson(vars.all)}" }] } }
        undo: { none: It is a test. }
        verify: { none: The test reads it. }
      - id: plugin
        action: values.put
        with: { name: "${uuid(run.id)}", value: "${vars.all}" }
        undo: { none: It is a test. }
outputs:
  rows: ROWS
