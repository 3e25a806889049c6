files:
  first:
    steps:
    - id: read1
      action: store.get
      with:
        host: "${params.host}"
  second:
    premise:
    - calm
    steps:
    - id: change11
      gate:
        ask: Go?
      action: store.ask
      with:
        host: "${params.host}"
        value: "on"
      probe:
        action: store.find
        happened: result.ready
        with:
          host: "${params.host}"
          value: "on"
deviations:
  'second change11 gate is open #1': no-worker 10
  'second change11 hold #1': retry-with-other-input 4
  'second change11 store.ask #1': worker-dies-before-it-reports 11
