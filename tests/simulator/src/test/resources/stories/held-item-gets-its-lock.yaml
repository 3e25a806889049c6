files:
  first:
    lock: x
    steps:
    - id: loop7
      foreach:
        in: "['a', 'b']"
        as: item7
        stop-after: 3
      steps:
      - id: call11
        run: block
        with:
          host: "${item7}"
  block:
    steps:
    - id: loop12
      foreach:
        in: "['a', 'b', 'c']"
        as: item12
        stop-after: 3
      steps:
      - id: read13
        action: store.get
        with:
          host: "${item12}"
      - id: change14
        gate:
          ask: Go?
        action: store.safe
        with:
          host: "${item12}"
          value: "${steps.read13.text}"
deviations:
  'first loop7.0/call11/loop12.0/read13 store.get #1': refused 1
