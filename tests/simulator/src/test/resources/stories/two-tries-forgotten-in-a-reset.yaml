files:
  first:
    steps:
    - id: poll18
      action: store.get
      with:
        host: "${params.host}"
      until: result.ready
      within: 1m
  second:
    lock: "y"
    steps:
    - id: both19
      gate:
        ask: Go?
      parallel:
      - id: branch20
        steps:
        - id: change21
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
            probe: check
          undo:
          - id: change22
            action: store.probe
            with:
              host: "${params.host + ''}"
              value: "${steps.change21.outputs.receipt.orValue('none')}"
        - id: loop23
          foreach:
            in: "['a', 'b']"
            as: item23
            at-most: 2
          steps:
          - id: both24
            parallel:
            - id: change26
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${item23}"
                script: change
                env:
                  VALUE: "${run.runbook}"
                outputs:
                  receipt: string
              undo:
                none: It stays.
      - id: branch29
        steps:
        - id: change30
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
          - id: change31
            action: store.safe
            with:
              host: c
              value: "${steps.change30.outputs.receipt.orValue('none')}"
        - id: check32
          assert: steps.change30.outputs.receipt == 'skipped'
          message: It is wrong.
          on-failure: hold
deviations:
  'second loop23.1/change26 script.run has begun #1': reset 4
  'second change30 script.run/follow is scheduled #3': reset 12
