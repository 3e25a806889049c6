files:
  first:
    lock: x
    steps:
    - id: read1
      action: store.get
      with:
        host: "${params.host}"
    - id: change2
      gate:
        ask: Go?
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: change
        env:
          VALUE: "${steps.read1.text}"
        outputs:
          receipt: string
        probe: check
      undo:
      - id: both3
        parallel:
        - id: branch4
          steps:
          - id: change5
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: change
              env:
                VALUE: "${steps.change2.outputs.receipt.orValue('none')}"
              outputs:
                receipt: string
              probe: check
          - id: change7
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: change
              env:
                VALUE: "${steps.change2.outputs.receipt.orValue('none')}"
              outputs:
                receipt: string
              probe: check
        - id: loop9
          foreach:
            in: "['a', 'b']"
            as: item9
          timeout: 3m
          steps:
          - id: change11
            action: store.safe
            with:
              host: "${input.host}"
              value: "${steps.change2.outputs.receipt.orValue('none')}"
    - id: end14
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'first change2/undo/loop9.1/change11 store.safe #1': request-late 2
  'first change2/undo/loop9.1/change11 store.safe is scheduled #2': host-down 4
