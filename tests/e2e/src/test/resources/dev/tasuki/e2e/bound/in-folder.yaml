runbook: in-folder
title: Block a host
category: queue
owner: "@sre-oncall"
target: cluster
lock: in-folder
runner: web
parameters:
  folder: { type: name }
env: { FILE: "/srv/${params.folder}" }
steps:
  - id: work
    gate: Work in the folder?
    steps:
      - id: block
        script.run: test "$FILE" != /srv/wrong
        undo: { none: The cleanup covers it. }
    finally:
      - id: unblock
        script.run: touch "$FILE.cleaned"
