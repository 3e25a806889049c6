runbook: workers-resize
title: Restart a service with another number of workers, in waves
category: release
owner: "@platform-sre"
target: account
lock: app-hosts
on-failure: undo
parameters:
  workers: { type: int, min: 1, max: 64, description: The number of workers on each host }
steps:
  - { id: fleet, action: script.hosts, with: { runner: app-hosts } }
  - id: waves
    gate: Restart ${size(steps.fleet.hosts)} hosts with ${params.workers} workers, first one and then five at a time?
    foreach: { in: "chunks(steps.fleet.hosts, [1, 5])", as: wave, max: 11 }
    steps:
      - id: hosts
        foreach: { in: wave, as: host, at-most: 5, max: 5 }
        steps:
          - id: restart
            action: script.run
            with:
              runner: app-hosts
              identity: root
              host: ${host}
              env: { WORKERS: "${string(params.workers)}", BACKUP: "/etc/app/env.${uuid(run.id)}" }
              script: |
                set -eu
                [ -e "$BACKUP" ] || cp -p /etc/app/env "$BACKUP"
                sed -i "s/^WORKERS=.*/WORKERS=${WORKERS}/" /etc/app/env
                systemctl restart app
            undo:
              - action: script.run
                with:
                  runner: app-hosts
                  identity: root
                  host: ${host}
                  env: { BACKUP: "/etc/app/env.${uuid(run.id)}" }
                  script: cp -p "$BACKUP" /etc/app/env && systemctl restart app
          - id: healthy
            action: script.read
            with: { runner: app-hosts, host: "${host}", script: systemctl is-active app }
