files:
  first:
    steps:
    - id: both1
      parallel:
      - id: call3
        run: child
        with:
          host: "${params.host}"
        gate:
          ask: Go?
        lock: x
      - id: change14
        gate:
          ask: Go?
        lock: "y"
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: c
          script: change
          env:
            VALUE: "${run.runbook}"
          outputs:
            receipt: string
          probe: check
        undo:
        - id: both15
          parallel:
          - id: change17
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: change
              env:
                VALUE: "${steps.change14.outputs.receipt.orValue('none')}"
              outputs:
                receipt: string
              probe: check
  child:
    steps:
    - id: choice4
      lock: x
      choose:
      - when: params.host == ''
        steps: []
      otherwise:
      - id: change7
        action: store.probe
        with:
          host: "${params.host}"
          value: "${run.runbook}"
deviations:
  'first change14 script.run is scheduled #1': pause-run 11
  'first:call3 change7 store.probe is scheduled #1': reset 7
