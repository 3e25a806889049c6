files:
  first:
    lock: x
    steps:
    - id: both1
      gate:
        ask: Go?
      parallel:
      - id: branch2
        steps:
        - id: change3
          finally:
          - id: read4
            action: store.get
            with:
              host: "${params.host}"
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
          timeout: 20s
          undo:
          - id: call7
            run: block
            with:
              host: "${input.host}"
      - id: change10
        guards:
        - calm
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
          probe: check
        undo:
        - id: form11
          ask:
            text: Ready?
            within: 10m
            who:
            - '@sre'
            checklist:
            - It is ready.
  block:
    steps:
    - id: change8
      action: store.safe
      with:
        host: "${params.host}"
        value: "on"
deviations:
  'first change3 script.run has begun #1': no-worker 11
  'first change3 hold #1': close 8
  'first change3 hold #2': close 6
  'first change10 hold #1': retry-with-other-input 3
  'first change3 hold #4': retry-with-other-input 5
