files:
  first:
    steps:
    - id: change1
      action: store.token
      with:
        host: "${params.host}"
        value: "${run.runbook}"
  second:
    lock: "y"
    steps:
    - id: both14
      gate:
        ask: Go?
      parallel:
      - id: change16
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${params.host}"
          script: change
          env:
            VALUE: "on"
          outputs:
            receipt: string
        undo:
        - id: read17
          action: store.get
          with:
            host: "${input.host}"
      - id: both21
        timeout: 40s
        on-timeout: continue
        parallel:
        - id: branch22
          steps:
          - id: read23
            action: store.get
            with:
              host: c
          - id: change24
            action: plugin.ask
            with:
              host: c
              value: "${steps.read23.text}"
deviations:
  'second change16 script.run is scheduled #1': host-down 5
  'second change24 plugin.ask #1': worker-stalls 9
  'second change24 hold #1': retry-with-other-input 6
  'second both14 gate waits #2': wait-too-long 8
