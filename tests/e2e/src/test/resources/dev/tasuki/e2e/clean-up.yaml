runbook: clean-up
title: Clean up a folder
category: node
owner: "@sre-oncall"
target: cluster
lock: folder/${params.folder}
parameters:
  folder: { type: name, default: nightly }
triggers:
  - TRIGGER
steps:
  - id: clean
    gate: Clean up ${params.folder}?
    action: script.run
    with:
      runner: web
      host: HOST
      env: { FILE: "/srv/${params.folder}" }
      script: |
        echo cleaned >>"$FILE"
        while [ -e "$FILE.slow" ]; do sleep 0.2; done
        [ ! -e "$FILE.broken" ]
    undo:
      - action: script.run
        with: { runner: web, host: HOST, env: { FILE: "/srv/${params.folder}" }, script: 'echo undone >>"$FILE"' }
