files:
  first:
    steps:
    - id: change4
      action: store.token
      with:
        host: "${params.host}"
        value: "${run.runbook}"
      undo:
      - id: call5
        run: child
        with:
          host: "${params.host + ''}"
    - id: check21
      assert: state.change4 == 'skipped'
      message: It is wrong.
  child:
    lock: "y"
    steps:
    - id: group6
      steps:
      - id: group8
        steps:
        - id: change15
          action: plugin.ask
          with:
            host: "${params.host}"
            value: "${run.runbook}"
        finally:
        - id: both9
          parallel:
          - id: branch10
            steps:
            - id: read11
              action: store.get
              with:
                host: "${params.host}"
            - id: change12
              action: store.token
              with:
                host: "${params.host}"
                value: "${steps.read11.text}"
          - id: change14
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
      - id: change16
        action: store.probe
        with:
          host: "${params.host}"
          value: "on"
      gate:
        ask: Go?
deviations:
  'first change4 store.token has begun #1': host-dead 11
  'first:change4.undo.call5 change12 store.token #1': worker-dies-after-the-fence
    8
  'first:change4.undo.call5 change12:settle timer #1': approver-leaves 12
