files:
  first:
    lock: x
    steps:
    - id: loop6
      foreach:
        in: "['a', 'b']"
        as: item6
      gate:
        ask: Go?
      steps:
      - id: choice7
        timeout: 3m
        choose:
        - when: params.host == ''
          steps: []
        otherwise:
        - id: change10
          lock: "y"
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item6}"
            script: change
            env:
              VALUE: "${run.runbook}"
            outputs:
              receipt: string
            probe: check
          undo:
          - id: loop11
            steps:
            - id: read12
              action: store.get
              with:
                host: "${item6}"
        - id: read14
          action: store.get
          with:
            host: "${item6}"
        - id: change15
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item6}"
            script: change
            env:
              VALUE: "${steps.read14.text}"
            outputs:
              receipt: string
          undo:
          - id: change17
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${input.host}"
              script: change
              env:
                VALUE: "${steps.change15.outputs.receipt.orValue('none')}"
              outputs:
                receipt: string
deviations:
  'first loop6.1/change15 script.run is scheduled #1': no-worker 12
  'first loop6.1/change10/undo/loop11 hold is open #1': continues-as-new 4
  'first loop6.1/change10/undo/loop11 hold #1': retry-failed 8
