files:
  first:
    lock: x
    steps:
    - id: hosts
      foreach:
        in: "['a', 'b']"
        as: item
      gate:
        ask: Go?
      steps:
      - id: change
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item}"
          script: change
          env:
            VALUE: "on"
          outputs:
            receipt: string
        undo:
        - id: revert
          action: store.probe
          with:
            host: "${input.host}"
            value: "off"
deviations:
  'first hosts.1/change script.run #1': script-slow 9
  'first hosts.1/change script.run has acted #1': history-lost 5
  'first hosts.1/change hold #1': abort-and-undo 8
