files:
  first:
    lock: "y"
    steps:
    - id: change1
      gate:
        ask: Go?
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: "change ${VALUE}"
        env:
          VALUE: "${run.runbook}"
        outputs:
          receipt: string
        probe: check
      undo:
        none: It stays.
    - id: read3
      action: store.get
      with:
        host: "${params.host}"
    - id: change4
      gate:
        ask: Go?
      lock: x
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: "change ${VALUE}"
        env:
          VALUE: "${steps.read3.text}"
        outputs:
          receipt: string
      undo:
      - id: both5
        parallel:
        - id: form7
          ask:
            text: Ready?
            within: 10m
            who:
            - '@sre'
            checklist:
            - It is ready.
  second:
    steps:
    - id: loop12
      foreach:
        in: "['a', 'b']"
        as: item12
      gate:
        ask: Go?
      lock: x
      steps:
      - id: loop13
        foreach:
          in: "['a', 'b']"
          as: item13
        steps:
        - id: change14
          lock: "y"
          action: store.token
          with:
            host: "${item13}"
            value: "${run.runbook}"
    - id: end15
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'second loop12.0/loop13.0/change14 hold #3': retry-with-other-input 9
  'first change4 hold #3': retry-with-other-input 12
  'second loop12.0/loop13.0/change14 hold #4': confirm 4
