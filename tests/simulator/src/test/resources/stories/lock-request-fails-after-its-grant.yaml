files:
  first:
    lock: x
    steps:
    - id: loop1
      gate:
        ask: Go?
      target: other
      steps:
      - id: change2
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: b
          script: change
          env:
            VALUE: "on"
          outputs:
            receipt: string
        undo:
        - id: both3
          parallel:
          - id: change5
            action: plugin.probe
            with:
              host: "${input.host}"
              value: "${steps.change2.outputs.receipt.orValue('none')}"
  second:
    lock: "y"
    steps:
    - id: change14
      action: plugin.ask
      with:
        host: b
        value: "on"
deviations:
  'second change14 plugin.ask is scheduled #1': no-worker 6
  'second change14 hold is open #1': history-lost 7
