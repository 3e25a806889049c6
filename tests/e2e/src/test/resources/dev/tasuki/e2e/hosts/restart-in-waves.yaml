runbook: restart-in-waves
title: Restart a service on all hosts, in waves
category: node
owner: "@sre-oncall"
target: cluster
lock: fleet
steps:
  - { id: fleet, action: script.hosts, with: { runner: fleet } }
  - id: waves
    gate: Restart the service on ${size(steps.fleet.hosts)} hosts?
    foreach: { in: "chunks(steps.fleet.hosts, [1, 4, 9])", as: wave, max: 10 }
    steps:
      - id: hosts
        foreach: { in: wave, as: host, at-most: 9, max: 9 }
        steps:
          - id: restart
            action: script.run
            with:
              runner: fleet
              identity: deploy
              host: ${host}
              script: |
                echo restarted >>/srv/restarts
                while [ -e /srv/slow ]; do sleep 1; done
            undo: { none: A restart cannot be taken back. }
          - id: check
            action: script.read
            with:
              runner: fleet
              identity: look
              host: ${host}
              script: |
                if [ -e /srv/broken ]; then echo "the service is down" >&2; exit 1; fi
