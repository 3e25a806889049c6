files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b']"
        as: item1
        at-most: 2
      gate:
        ask: Go?
      steps:
      - id: read13
        action: store.get
        with:
          host: "${item1}"
      - id: change14
        action: store.ask
        with:
          host: "${item1}"
          value: "${steps.read13.text}"
      - id: check15
        assert: state.change14 == 'skipped'
        message: It is wrong.
        on-failure: hold
deviations:
  'first loop1.0/check15 hold waits #1': wait-too-long 5
  'first loop1.1/check15 hold waits #1': wait-too-long 11
  'first loop1 gate waits #2': wait-too-long 4
  'first loop1.0/change14 hold waits #1': wait-too-long 10
  'first loop1 gate is open #3': freeze 1
  'first loop1.1/change14 store.ask #3': request-late 1
  'first loop1.1/change14 hold waits #2': wait-too-long 9
