files:
  first:
    steps:
    - id: group1
      steps:
      - id: call2
        run: child
        with:
          host: "${params.host}"
        wait: false
      - id: loop8
        foreach:
          in: "['a', 'b', 'c']"
          as: item8
        lock: "y"
        steps:
        - id: group9
          steps:
          - id: change12
            action: plugin.token
            with:
              host: "${item8}"
              value: "on"
          timeout: 3m
          on-timeout: continue
          lock: x
          finally:
          - id: change10
            action: plugin.token
            with:
              host: "${item8}"
              value: "${run.runbook}"
  child:
    steps:
    - id: loop3
      foreach:
        in: "['a', 'b', 'c']"
        as: item3
      gate:
        ask: Go?
      lock: "y"
      steps:
      - id: change4
        lock: x
        action: plugin.safe
        with:
          host: "${item3}"
          value: "${run.runbook}"
      - id: check6
        assert: state.change4 == 'skipped'
        message: It is wrong.
        on-failure: hold
deviations:
  'first:call2 loop3.0/change4 hold #1': confirm 8
  'first tasuki.lock has acted #4': take-lock 6
  'first:call2 loop3.0/change4 hold #2': retry-with-other-input 2
