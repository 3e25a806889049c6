# A step that is stopped while it waits for a lock shares its request with a finally.
files:
  first:
    lock: x
    steps:
    - id: poll1
      action: store.get
      with:
        host: "${params.host}"
      until: result.ready
      within: 1m
    - id: change2
      action: store.safe
      with:
        host: "${params.host}"
        value: "${run.runbook}"
  second:
    lock: x
    steps:
    - id: both20
      gate:
        ask: Go?
      parallel:
      - id: both22
        parallel:
        - id: both28
          parallel:
          - id: change30
            finally:
            - id: form31
              ask:
                text: Ready?
                within: 10m
                who:
                - '@sre'
                checklist:
                - It is ready.
            action: store.token
            with:
              host: c
              value: "on"
          - id: branch33
            steps:
            - id: read34
              action: store.get
              with:
                host: c
            - id: change35
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: b
                script: "change ${VALUE}"
                env:
                  VALUE: "${steps.read34.text}"
                outputs:
                  receipt: string
                probe: check
              undo:
              - id: change36
                action: script.run
                with:
                  runner: hosts
                  identity: deploy
                  host: "${input.host}"
                  script: "change ${VALUE}"
                  env:
                    VALUE: "${run.runbook}"
                  outputs:
                    receipt: string
      - id: read38
        action: store.get
        with:
          host: c
deviations:
  'the schedule #1': unattended 11
  'second read38 store.get #1': refused 7
  'second form31 form is open #1': take-lock 9
  'first change2 store.safe #1': refused 12
  'second read38 hold #1': close 10
