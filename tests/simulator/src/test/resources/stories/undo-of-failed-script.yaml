# Each try is undone with what it reported, also the one that failed.
files:
  first:
    lock: x
    steps:
      - id: raise
        gate: Go?
        action: script.run
        with: { runner: hosts, identity: deploy, host: "a", script: change, env: { VALUE: "on" }, outputs: { receipt: string } }
        undo:
          - id: lower
            action: script.run
            with: { runner: hosts, identity: deploy, host: "a", script: change, env: { VALUE: "${steps.raise.outputs.receipt.orValue('none')}" }, outputs: { receipt: string } }
      - { id: end, finish: { outcome: failed, message: It did not help. } }
deviations:
  "first raise script.run #1": fails-halfway 1
