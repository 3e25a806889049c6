runbook: spool-retry
title: Retry the failed files of every batch instance
category: batch
owner: "@platform-sre"
target: account
lock: spool
steps:
  - { id: fleet, action: script.hosts, with: { runner: batch-instances } }
  - assert: size(steps.fleet.hosts) > 0
    message: No running instance has the tag Role=batch.
  - id: instances
    gate: Retry the failed files on ${size(steps.fleet.hosts)} instances?
    foreach: { in: steps.fleet.hosts, as: instance }
    steps:
      - id: requeue
        action: script.run
        with:
          runner: batch-instances
          host: ${instance}
          script: find /srv/spool/failed -type f -exec mv -v --backup=numbered -t /srv/spool/incoming {} +
        undo: { none: The batch may already have taken the files. }
