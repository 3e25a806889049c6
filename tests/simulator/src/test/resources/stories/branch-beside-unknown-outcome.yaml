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
      - id: change21
        action: plugin.token
        with:
          host: "${params.host}"
          value: "${run.runbook}"
      - id: change24
        action: store.ask
        with:
          host: c
          value: "${run.runbook}"
deviations:
  'second change21 plugin.token #1': fails-halfway 4
  'second change24 store.ask #1': conflict 3
