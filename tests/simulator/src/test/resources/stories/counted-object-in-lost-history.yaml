files:
  first:
    premise:
    - calm
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
        at-most: 2
      gate:
        ask: Go?
      steps:
      - id: read2
        action: store.get
        with:
          host: "${item1}"
      - id: change3
        gate:
          ask: Go?
        lock: x
        finally:
        - id: call4
          run: child
          with:
            host: "${item1}"
        action: plugin.ask
        with:
          host: "${item1}"
          value: "${steps.read2.text}"
  child:
    steps:
    - id: change5
      lock: x
      action: plugin.safe
      with:
        host: "${params.host}"
        value: "on"
    - id: change6
      action: store.safe
      with:
        host: "${params.host}"
        value: "${run.runbook}"
deviations:
  'the loops #1': calls-shared 9
  'the schedule #1': unattended 5
  'first /premise/guard/0-calm/all store.get #3': worker-dies-at-once 10
  'first tasuki.gate-policy has acted #2': history-lost 7
  'first:loop1.1.call4 change6 store.safe has begun #1': history-lost 12
