files:
  first:
    steps:
    - id: loop2
      foreach:
        in: "['a', 'b', 'c']"
        as: item2
        stop-after: 3
      steps:
      - id: both4
        parallel:
        - id: read19
          action: store.get
          with:
            host: "${item2}"
        - id: change25
          finally:
          - id: change26
            action: store.token
            with:
              host: c
              value: "on"
          action: plugin.safe
          with:
            host: c
            value: "${run.runbook}"
deviations:
  'first loop2.1/read19 store.get #1': refused 12
