files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
      steps:
      - id: group2
        steps:
        - id: both3
          parallel:
          - id: branch4
            steps:
            - id: read5
              action: store.get
              with:
                host: "${item1}"
            - id: change6
              lock: x
              action: store.ask
              with:
                host: "${item1}"
                value: "${steps.read5.text}"
        gate:
          ask: Go?
        lock: "y"
    - id: end12
      finish:
        outcome: failed
        message: It did not help.
  second:
    lock: x
    steps:
    - id: loop14
      foreach:
        in: "['a', 'b']"
        as: item14
      steps:
      - id: change15
        lock: "y"
        action: store.safe
        with:
          host: "${item14}"
          value: "on"
deviations:
  'first loop1.0/change6 hold #1': confirm 4
