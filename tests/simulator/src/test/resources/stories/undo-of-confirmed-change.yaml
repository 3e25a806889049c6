files:
  first:
    steps:
    - id: change3
      action: store.ask
      with:
        host: "${params.host}"
        value: "on"
      undo:
      - id: change4
        action: store.ask
        with:
          host: "${input.host}"
          value: "${steps.change3.receipt.orValue('none')}"
    - id: change5
      gate:
        ask: Go?
      lock: x
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: change
        env:
          VALUE: "on"
        outputs:
          receipt: string
      undo:
      - id: change6
        action: plugin.ask
        with:
          host: "${input.host}"
          value: "${steps.change5.outputs.receipt.orValue('none')}"
deviations:
  'first change3 store.ask #1': answer-lost 12
