files:
  first:
    steps:
    - id: group1
      steps:
      - id: change2
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${params.host}"
          script: change
          env:
            VALUE: "on"
          outputs:
            receipt: string
        undo:
        - id: change3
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
      gate:
        ask: Go?
      lock: x
  second:
    lock: "y"
    steps:
    - id: loop28
      foreach:
        in: "['a', 'b', 'c']"
        as: item28
        at-most: 2
      gate:
        ask: Go?
      finally:
      - id: loop29
        foreach:
          in: "['a', 'b', 'c']"
          as: item29
        timeout: 40s
        steps:
        - id: change30
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item29}"
            script: change
            env:
              VALUE: "on"
            outputs:
              receipt: string
            probe: check
      steps:
      - id: change43
        action: plugin.probe
        with:
          host: "${item28}"
          value: "${run.runbook}"
      - id: poll46
        action: store.get
        with:
          host: "${item28}"
        until: result.ready
        within: 1m
deviations:
  'second loop28.1/poll46 store.get #1': worker-dies-at-once 2
  'second loop28.2/change43 plugin.probe #1': journal-down 6
  'second loop28.2/poll46 store.get has acted #1': settings-change 4
  'second loop28.1/poll46 store.get #2': worker-dies-at-once 6
  'second loop28.1/poll46 store.get #3': refused 5
  'second loop29:group-late timer #1': history-lost 6
