files:
  first:
    steps:
    - id: call1
      run: child
      with:
        host: "${params.host}"
  child:
    steps:
    - id: change3
      finally:
      - id: loop4
        foreach:
          in: "['a', 'b']"
          as: item4
        steps:
        - id: change5
          action: plugin.probe
          with:
            host: "${item4}"
            value: "${run.runbook}"
      action: people.task
      with:
        text: b
        who:
        - '@sre'
deviations:
  'first:call1 loop4.1/change5 plugin.probe #1': fence-slow 3
  'first:call1 loop4.1/change5:settle timer #1': host-down 10
  'first:call1 loop4.1/change5 hold is open #1': abort-and-leave 9
  'first call1 hold #1': abort-and-undo 7
