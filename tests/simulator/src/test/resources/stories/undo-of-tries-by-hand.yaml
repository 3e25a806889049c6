# Two of three tries never pass the guard, and are done by hand. Each of the three is undone once.
files:
  first:
    steps:
    - id: call
      run: block
      with:
        host: "${params.host}"
  block:
    steps:
    - id: raise
      gate:
        ask: Go?
      guards:
      - calm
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
      undo:
      - id: choice
        choose:
        - when: params.host == ''
          steps: []
        otherwise:
        - id: report
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${input.host}"
            script: "change ${VALUE}"
            env:
              VALUE: "on"
            outputs:
              receipt: string
            probe: check
        - id: lower
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${input.host}"
            script: "change ${VALUE}"
            env:
              VALUE: "${steps.raise.outputs.receipt.orValue('none')}"
            outputs:
              receipt: string
    - id: check
      assert: steps.raise.outputs.receipt == 'skipped'
      message: It is wrong.
      on-failure: hold
deviations:
  'first call/check hold is open #1': no-worker 11
