files:
  first:
    lock: x
    steps:
    - id: choice1
      gate:
        ask: Go?
      finally:
      - id: change2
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
          probe: check
      choose:
      - when: params.host == ''
        steps: []
      otherwise:
      - id: call9
        run: child
        with:
          host: "${params.host}"
    - id: end17
      finish:
        outcome: failed
        message: It did not help.
  child:
    steps:
    - id: choice10
      gate:
        ask: Go?
      lock: x
      choose:
      - when: params.host == ''
        steps: []
      otherwise:
      - id: change14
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
        - id: change15
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${params.host + ''}"
            script: change
            env:
              VALUE: "${steps.change14.outputs.receipt.orValue('none')}"
            outputs:
              receipt: string
            probe: check
deviations:
  'first change2 script.run #1': fails-halfway 3
  'first change2 script.run/release #1': worker-stalls 8
  'first call9 hold #1': abort-and-leave 6
  'first call9 hold #2': abort-and-undo 2
