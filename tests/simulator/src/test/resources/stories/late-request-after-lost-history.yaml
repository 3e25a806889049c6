files:
  first:
    steps:
    - id: why
      action: kubernetes.diagnose
      with:
        namespace: healthy
  second:
    steps:
    - id: call6
      run: child
      with:
        host: "${params.host}"
  child:
    steps:
    - id: loop12
      foreach:
        in: "['a', 'b']"
        as: item12
        at-most: 2
      gate:
        ask: Go?
      steps:
      - id: loop13
        foreach:
          in: "['a', 'b', 'c']"
          as: item13
          at-most: 2
        steps:
        - id: change14
          action: store.probe
          with:
            host: "${item13}"
            value: "${run.runbook}"
          undo:
          - id: change18
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: "change ${VALUE}"
              env:
                VALUE: "${steps.change14.receipt.orValue('none')}"
              outputs:
                receipt: string
deviations:
  'second:call6 loop12.0/loop13.0/change14 store.probe #1': request-late 3
  'second:call6 loop12.0/loop13.0/change14 store.probe has begun #1': history-lost 2
  'second:call6 loop12.1/loop13.1/change14 store.probe #1': worker-dies-at-once 10
  'second:call6 loop12.1/loop13.0/change14:settle timer #1': abort-and-undo 6
