files:
  first:
    steps:
    - id: loop4
      foreach:
        in: "['a', 'b']"
        as: item4
      timeout: 8s
      gate:
        ask: Go?
      steps:
      - id: change5
        lock: "y"
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item4}"
          script: change
          env:
            VALUE: "on"
          outputs:
            receipt: string
          probe: check
        undo:
        - id: change10
          action: plugin.safe
          with:
            host: "${item4 + ''}"
            value: "${steps.change5.outputs.receipt.orValue('none')}"
    - id: end11
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'first loop4.0/change5 script.run #1': fails-halfway 7
  'first loop4.0/change5 hold waits #1': wait-too-long 7
