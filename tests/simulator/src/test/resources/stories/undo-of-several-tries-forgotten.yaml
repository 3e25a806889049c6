files:
  first:
    steps:
    - id: loop2
      foreach:
        in: "['a', 'b']"
        as: item2
        stop-after: 3
      gate:
        ask: Go?
      steps:
      - id: group3
        steps:
        - id: both4
          parallel:
          - id: branch5
            steps:
            - id: change6
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${item2}"
                script: change
                env:
                  VALUE: "${run.runbook}"
                outputs:
                  receipt: string
              undo:
              - id: choice7
                choose:
                - when: params.host == ''
                  steps: []
                otherwise:
                - id: read10
                  action: store.get
                  with:
                    host: "${input.host}"
              - id: change12
                action: plugin.token
                with:
                  host: "${input.host}"
                  value: "${steps.change6.outputs.receipt.orValue('none')}"
              - id: read13
                action: store.get
                with:
                  host: "${input.host}"
              - id: change14
                action: script.run
                with:
                  runner: hosts
                  identity: deploy
                  host: "${input.host}"
                  script: change
                  env:
                    VALUE: "${steps.read13.text}"
                  outputs:
                    receipt: string
            - id: check15
              assert: steps.change6.outputs.receipt == 'skipped'
              message: It is wrong.
              on-failure: hold
        lock: x
deviations:
  'first loop2.1/change6/undo/read13 store.get has begun #3': history-lost 12
