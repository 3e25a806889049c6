files:
  first:
    steps:
    - id: call3
      run: child
      with:
        host: "${params.host}"
  child:
    lock: x
    steps:
    - id: both4
      timeout: 8s
      gate:
        ask: Go?
      parallel:
      - id: change6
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
          none: It stays.
      - id: change12
        action: people.task
        with:
          text: b
          who:
          - '@sre'
deviations:
  'first:call3 both4 gate is open #1': pause-target 8
  'first:call3.2 tasuki.switches is scheduled #1': reset 10
