files:
  first:
    steps:
    - id: read1
      action: store.get
      with:
        host: "${params.host}"
  second:
    steps:
    - id: loop5
      foreach:
        in: "['a', 'b']"
        as: item5
      gate:
        ask: Go?
      steps:
      - id: choice6
        lock: "y"
        choose:
        - when: params.host != ''
          steps:
          - id: change9
            action: store.token
            with:
              host: "${item5}"
              value: "on"
          - id: change11
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${item5}"
              script: change
              env:
                VALUE: "${run.runbook}"
              outputs:
                receipt: string
            undo:
              none: It stays.
        otherwise: []
deviations:
  'second loop5.1/change11 script.run #1': script-slow 4
  'second loop5.1/change11:follow-again timer #1': settings-change 1
  'second loop5.1/change11 hold #1': abort-and-undo 10
