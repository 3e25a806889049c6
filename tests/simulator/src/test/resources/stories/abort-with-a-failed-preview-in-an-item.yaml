files:
  first:
    lock: x
    steps:
    - id: change1
      gate:
        ask: Go?
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: b
        script: change
        env:
          VALUE: "on"
        outputs:
          receipt: string
      undo:
      - id: change3
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: b
          script: change
          env:
            VALUE: "${steps.change1.outputs.receipt.orValue('none')}"
          outputs:
            receipt: string
          probe: check
  second:
    lock: x
    steps:
    - id: both6
      parallel:
      - id: loop9
        foreach:
          in: "['a', 'b']"
          as: item9
        gate:
          ask: Go?
        steps:
        - id: change10
          action: plugin.ask
          with:
            host: "${item9}"
            value: "on"
      - id: branch11
        steps:
        - id: read12
          action: store.get
          with:
            host: c
        - id: change13
          gate:
            ask: Go?
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: c
            script: change
            env:
              VALUE: "${steps.read12.text}"
            outputs:
              receipt: string
          undo:
          - id: read14
            action: store.get
            with:
              host: c
deviations:
  'second loop9 gate waits #1': wait-too-long 6
  'second change13 script.run has acted #1': no-worker 12
  'second loop9.0/change10 hold #1': skip-item 10
  'second loop9.0/change10 hold #2': skip-item 3
