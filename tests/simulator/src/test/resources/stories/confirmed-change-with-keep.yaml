files:
  first:
    steps:
    - id: change1
      action: store.token
      with:
        host: "${params.host}"
        value: "${run.runbook}"
  second:
    lock: x
    steps:
    - id: loop6
      foreach:
        in: "['a', 'b', 'c']"
        as: item6
        at-most: 2
      gate:
        ask: Go?
      steps:
      - id: change7
        action: store.ask
        with:
          host: "${item6}"
          value: "on"
        keep:
          receipt: result.receipt
        undo:
        - id: change8
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item6 + ''}"
            script: change
            env:
              VALUE: "${steps.change7.receipt.orValue('none')}"
            outputs:
              receipt: string
      - id: check9
        assert: steps.change7.receipt == 'skipped'
        message: It is wrong.
deviations:
  'second loop6.0/change7 store.ask #1': answer-late 7
