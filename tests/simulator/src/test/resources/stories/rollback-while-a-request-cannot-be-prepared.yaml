files:
  first:
    steps:
    - id: group1
      steps:
      - id: look2
        action: script.read
        with:
          runner: hosts
          identity: look
          host: "${params.host}"
          script: look
      timeout: 3m
      on-timeout: continue
      gate:
        ask: Go?
    - id: loop3
      gate:
        ask: Go?
      steps:
      - id: loop4
        foreach:
          in: "['a', 'b', 'c']"
          as: item4
        steps:
        - id: change5
          action: store.probe
          with:
            host: "${item4}"
            value: "on"
deviations:
  'first tasuki.gate-policy has acted #1': no-worker 11
