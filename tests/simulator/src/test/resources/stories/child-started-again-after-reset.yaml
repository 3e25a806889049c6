files:
  first:
    steps:
    - id: call2
      run: child
      with:
        host: "${params.host}"
  child:
    steps:
    - id: change3
      action: store.probe
      with:
        host: "${params.host}"
        value: "${run.runbook}"
    - id: change4
      gate:
        ask: Go?
      action: people.task
      with:
        text: "${params.host}"
        who:
        - '@sre'
    - id: end6
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'first:call2.2 change4 gate is open #1': reset 6
