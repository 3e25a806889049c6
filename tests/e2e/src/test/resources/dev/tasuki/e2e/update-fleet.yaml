runbook: update-fleet
title: Update every host
category: node
owner: "@sre-oncall"
target: cluster
lock: fleet
steps:
  - { id: fleet, action: script.hosts, with: { runner: fleet } }
  - id: hosts
    gate: Update the hosts?
    foreach: { in: steps.fleet.hosts, as: host, waves: [6], stop-after: 3 }
    steps:
      - id: update
        action: script.run
        with:
          runner: fleet
          host: ${host}
          env: { NAME: "${host}" }
          script: |
            [ ! -e "/srv/$NAME.broken" ] || { echo "the disk is full" >&2; exit 3; }
            echo "${NAME}" >>/srv/updated
        undo: { none: The line stays. }
