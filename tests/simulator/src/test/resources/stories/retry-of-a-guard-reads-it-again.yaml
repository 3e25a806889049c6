files:
  first:
    steps:
    - id: loop3
      foreach:
        in: "['a', 'b', 'c']"
        as: item3
      gate:
        ask: Go?
      guards:
      - calm
      steps:
      - id: read4
        action: store.get
        with:
          host: "${item3}"
      - id: change5
        lock: "y"
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item3}"
          script: change
          env:
            VALUE: "${steps.read4.text}"
          outputs:
            receipt: string
          probe: check
        undo:
        - id: change6
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${input.host}"
            script: change
            env:
              VALUE: "${steps.change5.outputs.receipt.orValue('none')}"
            outputs:
              receipt: string
        - id: both7
          parallel:
          - id: branch10
            steps:
            - id: read11
              action: store.get
              with:
                host: "${input.host}"
            - id: change12
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${input.host}"
                script: change
                env:
                  VALUE: "${steps.read11.text}"
                outputs:
                  receipt: string
      - id: check13
        assert: steps.change5.outputs.receipt == 'skipped'
        message: It is wrong.
        on-failure: hold
deviations:
  'first loop3.0/change5/guard/0-calm/all store.get #1': refused 9
