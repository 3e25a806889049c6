files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b']"
        as: item1
      steps:
      - id: change2
        gate:
          ask: Go?
        action: store.token
        with:
          host: b
          value: "on"
  second:
    lock: x
    steps:
    - id: both9
      gate:
        ask: Go?
        on-denied: continue
      parallel:
      - id: branch10
        steps:
        - id: read11
          action: store.get
          with:
            host: "${params.host}"
        - id: change12
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${params.host}"
            script: change
            env:
              VALUE: "${steps.read11.text}"
            outputs:
              receipt: string
          undo:
          - id: change13
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: change
              env:
                VALUE: "${run.runbook}"
              outputs:
                receipt: string
      - id: both15
        parallel:
        - id: change20
          action: store.safe
          with:
            host: c
            value: "${run.runbook}"
    finally:
    - id: change22
      action: plugin.safe
      with:
        host: "${params.host}"
        value: "on"
    - id: change23
      action: store.ask
      with:
        host: "${params.host}"
        value: "${run.runbook}"
deviations:
  'first loop1.0/change2 gate is open #1': settings-change 3
  'second change20 store.safe #1': answer-late 12
  'second both9 gate #2': deny 3
  'second change22 plugin.safe #1': request-late 7
  'second change22 plugin.safe has acted #1': target-drifts 1
