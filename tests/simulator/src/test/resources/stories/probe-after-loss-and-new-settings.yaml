files:
  first:
    steps:
    - id: group1
      steps:
      - id: loop2
        foreach:
          in: "['a', 'b', 'c']"
          as: item2
        steps:
        - id: change4
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item2}"
            script: change
            env:
              VALUE: "on"
            outputs:
              receipt: string
            probe: check
          undo:
            none: It stays.
      gate:
        ask: Go?
      lock: x
    - id: both5
      gate:
        ask: Go?
      parallel:
      - id: both7
        parallel:
        - id: call9
          run: block
          with:
            host: "${params.host}"
  block:
    steps:
    - id: change10
      action: store.probe
      with:
        host: "${params.host}"
        value: "${run.runbook}"
deviations:
  'first both5 gate is open #1': history-lost 12
  'first loop2.2/change4 script.run has begun #2': settings-change 4
  'first loop2.2/change4 script.run has begun #4': settings-change 11
