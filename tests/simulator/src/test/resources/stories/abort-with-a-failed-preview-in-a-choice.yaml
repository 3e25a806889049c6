files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
        at-most: 2
      steps:
      - id: both2
        gate:
          ask: Go?
        parallel:
        - id: choice4
          lock: "y"
          choose:
          - when: params.host != ''
            steps:
            - id: read5
              action: store.get
              with:
                host: "${item1}"
            - id: change6
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${item1}"
                script: change
                env:
                  VALUE: "${steps.read5.text}"
                outputs:
                  receipt: string
                probe: check
              undo:
              - id: set8
                set:
                  name8: params.host
          otherwise: []
        - id: call11
          run: child
          with:
            host: c
  child:
    lock: x
    steps:
    - id: read12
      action: store.get
      with:
        host: "${params.host}"
    - id: change13
      gate:
        ask: Go?
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: change
        env:
          VALUE: "${steps.read12.text}"
        outputs:
          receipt: string
      undo:
      - id: change14
        action: store.ask
        with:
          host: "${input.host}"
          value: "${steps.change13.outputs.receipt.orValue('none')}"
deviations:
  'first loop1.0/both2 gate waits #1': wait-too-long 6
  'first loop1.1/both2 gate waits #1': wait-too-long 2
  'first:loop1.1.call11 tasuki.gate-policy #1': worker-stalls 2
  'first:loop1.1.call11 change13 script.run #1': answer-late 6
  'first:loop1.1.call11 tasuki.gate-policy has acted #2': no-worker 12
