runbook: called-file
title: Call a file
category: queue
owner: "@sre-oncall"
target: cluster
lock: called-file
triggers:
  - { source: any, when: 'alert.name == "DiskFull"', target: prod-a, start: execute }
runner: web
steps:
  - id: purge
    gate: Purge old files?
    env: { DIR: /srv }
    script.run: sh "$DIR/purge.sh"
    undo: sh /srv/back.sh
