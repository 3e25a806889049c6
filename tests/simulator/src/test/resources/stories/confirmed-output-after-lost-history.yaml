files:
  first:
    steps:
    - id: change2
      gate:
        ask: Go?
      lock: "y"
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: change
        env:
          VALUE: "${run.runbook}"
        outputs:
          receipt: string
      undo:
      - id: change9
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${params.host}"
          script: change
          env:
            VALUE: "${steps.change2.outputs.receipt.orValue('none')}"
          outputs:
            receipt: string
          probe: check
    - id: check10
      assert: steps.change2.outputs.receipt == 'skipped'
      message: It is wrong.
      on-failure: hold
deviations:
  'first change2 script.run #1': request-late 3
  'first change2 script.run has acted #3': history-lost 7
