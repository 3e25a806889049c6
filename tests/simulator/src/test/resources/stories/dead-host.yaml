# A dead host is asked about soon, and can be skipped.
files:
  first:
    lock: x
    steps:
      - { id: pause, wait: 3s }
      - id: hosts
        gate: Go?
        foreach: { in: "['a', 'b', 'c']", as: host }
        steps:
          - id: restart
            action: script.run
            with: { runner: hosts, identity: deploy, host: "${host}", script: change, env: { VALUE: "on" }, outputs: { receipt: string } }
            undo: { none: It stays. }
deviations:
  "first hosts gate is open #1": host-dead 2
  "first hosts.0/restart script.run #1": answer-late 1
  "first hosts.1/restart hold #1": skip 1
