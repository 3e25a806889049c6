files:
  first:
    steps:
    - id: set1
      set:
        name1: params.host
  second:
    steps:
    - id: both19
      parallel:
      - id: change24
        action: store.ask
        with:
          host: c
          value: "${run.runbook}"
deviations:
  'second change24 store.ask #1': worker-stalls 12
  'second change24 store.ask has acted #1': history-lost 9
