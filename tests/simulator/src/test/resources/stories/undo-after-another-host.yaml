# The undo repeats the expression of a host that a responder has replaced.
files:
  first:
    lock: x
    steps:
      - id: drain
        gate: Go?
        action: script.run
        with: { runner: hosts, identity: deploy, host: "${params.host}", script: change, env: { VALUE: "on" }, outputs: { receipt: string } }
        undo:
          - id: undrain
            action: script.run
            with: { runner: hosts, identity: deploy, host: "${params.host}", script: change, env: { VALUE: "off" }, outputs: { receipt: string } }
      - { id: end, finish: { outcome: failed, message: It did not help. } }
deviations:
  "first drain script.run #1": fails-halfway 1
  "first drain hold #1": retry-with-other-input 2
