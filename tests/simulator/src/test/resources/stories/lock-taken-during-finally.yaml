files:
  first:
    lock: x
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
      gate:
        ask: Go?
      steps:
      - id: change2
        finally:
        - id: change3
          action: store.ask
          with:
            host: b
            value: "on"
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item1}"
          script: change
          env:
            VALUE: "${run.runbook}"
          outputs:
            receipt: string
        undo:
          none: It stays.
  second:
    lock: x
    steps:
    - id: change9
      gate:
        ask: Go?
      action: store.token
      with:
        host: "${params.host}"
        value: "${run.runbook}"
deviations:
  'first loop1.0/change3 store.ask #1': fence-slow 3
  'first loop1.0/change3 hold is open #1': take-lock 6
