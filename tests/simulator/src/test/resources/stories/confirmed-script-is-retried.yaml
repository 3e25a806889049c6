files:
  first:
    steps:
    - id: change1
      gate:
        ask: Go?
      lock: "y"
      guards:
      - calm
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
      timeout: 20s
      undo:
      - id: change2
        action: store.token
        with:
          host: "${input.host}"
          value: "${steps.change1.outputs.receipt.orValue('none')}"
    - id: check3
      assert: state.change1 == 'skipped'
      message: It is wrong.
      on-failure: hold
deviations:
  'first change1 gate is open #1': no-worker 8
  'first change1 script.run/follow is scheduled #1': no-worker 12
  'first change1 hold #4': retry-with-other-input 4
