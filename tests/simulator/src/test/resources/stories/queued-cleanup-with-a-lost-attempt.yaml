files:
  first:
    steps:
    - id: both1
      finally:
      - id: loop2
        foreach:
          in: "['a', 'b', 'c']"
          as: item2
          at-most: 2
        timeout: 40s
        steps:
        - id: change3
          action: store.safe
          with:
            host: "${item2}"
            value: "on"
      parallel:
      - id: branch11
        steps:
        - id: read12
          action: store.get
          with:
            host: c
        - id: change13
          finally:
          - id: change14
            action: plugin.ask
            with:
              host: c
              value: "${run.runbook}"
          action: store.probe
          with:
            host: c
            value: "${steps.read12.text}"
deviations:
  'first change14 plugin.ask #1': refused 7
  'first loop2.0/change3 store.safe #1': request-late 8
  'first loop2.1/change3 store.safe midway #1': paused-midway 5
