files:
  first:
    lock: x
    steps:
    - id: both18
      gate:
        ask: Go?
      parallel:
      - id: both20
        parallel:
        - id: branch21
          steps:
          - id: change22
            guards:
            - calm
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
            - id: change23
              action: plugin.token
              with:
                host: "${params.host + ''}"
                value: "${run.runbook}"
          - id: check24
            assert: state.change22 == 'skipped'
            message: It is wrong.
            on-failure: hold
        - id: change28
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: c
            script: change
            env:
              VALUE: "on"
            outputs:
              receipt: string
          undo:
          - id: change29
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: change
              env:
                VALUE: "${run.runbook}"
              outputs:
                receipt: string
deviations:
  'the installation #1': no-journal 4
  'first check24 hold #1': undo 3
  'first change28/undo/change29 script.run has acted #1': reset 5
