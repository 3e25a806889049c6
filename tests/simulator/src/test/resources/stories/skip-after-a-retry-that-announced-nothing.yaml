files:
  first:
    steps:
    - id: group1
      steps:
      - id: choice4
        gate:
          ask: Go?
        choose:
        - when: params.host == ''
          steps: []
        otherwise:
        - id: read21
          action: store.get
          with:
            host: "${params.host}"
        - id: change22
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${params.host}"
            script: change
            env:
              VALUE: "${steps.read21.text}"
            outputs:
              receipt: string
            probe: check
          on-failure: undo
          undo:
          - id: change23
            action: store.probe
            with:
              host: "${input.host}"
              value: "${steps.change22.outputs.receipt.orValue('none')}"
      timeout: 8s
      lock: "y"
deviations:
  'first change22 script.run #1': fails-without-output 4
  'first change22/undo/change23 store.probe has begun #1': history-lost 7
  'first group1 hold #2': abort-and-undo 10
