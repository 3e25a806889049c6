files:
  first:
    steps:
    - id: choice1
      gate:
        ask: Go?
        on-denied: continue
      lock: x
      choose:
      - when: params.host != ''
        steps:
        - id: change11
          finally:
          - id: change13
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${params.host}"
              script: change
              env:
                VALUE: "${run.runbook}"
              outputs:
                receipt: string
              probe: check
          action: store.safe
          with:
            host: "${params.host}"
            value: "on"
      otherwise: []
    finally:
    - id: change24
      action: store.token
      with:
        host: "${params.host}"
        value: "on"
deviations:
  'first tasuki.gate-policy has acted #1': target-drifts 6
  'first change11 store.safe #1': worker-stalls 7
  'first choice1 gate #2': deny 8
