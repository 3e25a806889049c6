# The question is about a forgotten try, and not about the retry that the responder has just ordered.
files:
  first:
    steps:
    - id: call1
      run: block
      with:
        host: "${params.host}"
      gate:
        ask: Go?
  block:
    steps:
    - id: change2
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: "change ${VALUE}"
        env:
          VALUE: "${run.runbook}"
        outputs:
          receipt: string
        probe: check
      undo:
      - id: change7
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${params.host + ''}"
          script: "change ${VALUE}"
          env:
            VALUE: "${steps.change2.outputs.receipt.orValue('none')}"
          outputs:
            receipt: string
          probe: check
    - id: check8
      assert: steps.change2.outputs.receipt == 'skipped'
      message: It is wrong.
      on-failure: hold
  second:
    steps:
    - id: both9
      gate:
        ask: Go?
      finally:
      - id: change10
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${params.host}"
          script: "change ${VALUE}"
          env:
            VALUE: "on"
          outputs:
            receipt: string
          probe: check
      parallel:
      - id: branch14
        steps:
        - id: change17
          action: store.safe
          with:
            host: "${params.host}"
            value: "${run.runbook}"
        - id: change19
          action: people.task
          with:
            text: "${params.host}"
            who:
            - '@sre'
deviations:
  'second change17 store.safe #1': fails-halfway 9
  'second change10 script.run/reserve has begun #1': history-lost 9
  'first call1/change2 hold #1': undo 8
