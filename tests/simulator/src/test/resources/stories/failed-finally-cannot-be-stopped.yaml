# A finally has failed on a dead host, where a forgotten script may be running. The undo waits.
files:
  first:
    steps:
    - id: poll20
      action: store.get
      with:
        host: "${params.host}"
      until: result.ready
      within: 1m
  second:
    steps:
    - id: loop21
      foreach:
        in: "['a', 'b', 'c']"
        as: item21
        tolerate: 70%
      finally:
      - id: change22
        action: store.token
        with:
          host: "${params.host}"
          value: "${run.runbook}"
      steps:
      - id: call23
        run: block
        with:
          host: "${item21}"
        gate:
          ask: Go?
        lock: "y"
        finally:
        - id: change24
          action: script.run
          with:
            runner: hosts
            identity: deploy
            host: "${item21}"
            script: "change ${VALUE}"
            env:
              VALUE: "${run.runbook}"
            outputs:
              receipt: string
            probe: check
    - id: end32
      finish:
        outcome: failed
        message: It did not help.
  block:
    steps:
    - id: read25
      action: store.get
      with:
        host: "${params.host}"
    - id: change26
      action: store.ask
      with:
        host: "${params.host}"
        value: "${steps.read25.text}"
deviations:
  'second loop21.0/call23 gate is open #1': host-dead 11
  'second loop21.0/call23/change26 store.ask has begun #1': failover 10
