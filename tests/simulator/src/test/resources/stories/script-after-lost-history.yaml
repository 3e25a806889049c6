# Temporal forgets a whole script, and only the journal knows of it.
files:
  first:
    lock: x
    steps:
      - id: send
        gate: Go?
        action: script.run
        with: { runner: hosts, identity: deploy, host: "a", script: change, env: { VALUE: "on" }, outputs: { receipt: string }, probe: check }
        undo: { none: It stays. }
      - { id: close, gate: "Go on?", action: store.ask, with: { host: a, value: "on" } }
deviations:
  "first close gate is open #1": history-lost 8
