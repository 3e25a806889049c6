files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
      gate:
        ask: Go?
      steps:
      - id: change2
        lock: x
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item1}"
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
deviations:
  'first loop1.1/change2 script.run #1': script-slow 10
  'first loop1.1/change2 script.run/follow is scheduled #1': settings-change 8
  'first loop1.1/change2 hold #1': abort-and-undo 3
