# The retry of a failed rollback must not repeat the refunds that succeeded.
files:
  first:
    lock: x
    steps:
      - id: charge
        gate: Go?
        action: script.run
        with: { runner: hosts, identity: deploy, host: "a", script: change, env: { VALUE: "on" }, outputs: { receipt: string } }
        undo:
          - id: refunds
            foreach: { in: "['a', 'b', 'c']", as: account }
            steps:
              - id: refund
                action: script.run
                with: { runner: hosts, identity: deploy, host: "a", script: change, env: { VALUE: "${account}" }, outputs: { receipt: string } }
      - { id: end, finish: { outcome: failed, message: It did not help. } }
deviations:
  "first charge/undo/refunds.2/refund script.run #1": refused 1
