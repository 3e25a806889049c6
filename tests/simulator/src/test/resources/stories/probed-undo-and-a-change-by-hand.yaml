files:
  first:
    steps:
    - id: change1
      action: store.safe
      with:
        host: "${params.host}"
        value: "${run.runbook}"
  second:
    lock: x
    steps:
    - id: change5
      action: store.token
      with:
        host: "${params.host}"
        value: "${run.runbook}"
    - id: both6
      gate:
        ask: Go?
      target: other
      finally:
      - id: both7
        timeout: 8s
        parallel:
        - id: branch11
          steps:
          - id: change12
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: c
              script: change
              env:
                VALUE: "${run.runbook}"
              outputs:
                receipt: string
              probe: check
          - id: read13
            action: store.get
            with:
              host: c
      parallel:
      - id: end19
        finish:
          outcome: refused
          message: Enough.
deviations:
  'second read13 store.get #1': refused 4
  'second change5/undo store.token-back #1': refused 4
  'second change5/undo store.token-back has begun #1': no-worker 5
  'second both7 hold is open #2': history-lost 12
  'second change5 store.token is scheduled #2': no-worker 11
  'second change5 hold #1': retry 7
