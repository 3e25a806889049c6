files:
  first:
    steps:
    - id: call2
      run: child
      with:
        host: "${params.host}"
  child:
    lock: "y"
    steps:
    - id: loop4
      foreach:
        in: "['a', 'b']"
        as: item4
      gate:
        ask: Go?
      steps:
      - id: change5
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item4}"
          script: change
          env:
            VALUE: "on"
          outputs:
            receipt: string
        undo:
        - id: change6
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item4}"
            script: change
            env:
              VALUE: "${run.runbook}"
            outputs:
              receipt: string
deviations:
  'first:call2 loop4.0/change5 script.run #1': script-slow 5
  'first:call2 loop4.0/change5:follow-again timer #1': settings-change 3
  'first:call2 loop4.0/change5 hold #1': abort-and-undo 6
