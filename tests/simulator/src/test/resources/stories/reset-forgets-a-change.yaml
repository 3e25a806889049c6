files:
  first:
    steps:
    - id: change1
      lock: "y"
      action: store.probe
      with:
        host: "${params.host}"
        value: "${run.runbook}"
    - id: change3
      action: store.ask
      with:
        host: "${params.host}"
        value: "on"
deviations:
  'first change3 store.ask has begun #1': reset 11
  'first tasuki.lock is scheduled #2': cancel-in-temporal 2
