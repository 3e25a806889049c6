files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
        stop-after: 3
      steps:
      - id: loop2
        foreach:
          in: "['a', 'b', 'c']"
          as: item2
        gate:
          ask: Go?
        steps:
        - id: change3
          action: store.ask
          with:
            host: "${item2}"
            value: "on"
      - id: change4
        action: plugin.ask
        with:
          host: "${item1}"
          value: "on"
deviations:
  'first loop1.0/loop2 gate waits #1': wait-too-long 9
  'first loop1.1/loop2.0/change3 store.ask #1': answer-lost 4
  'first loop1.1/loop2.1/change3 store.ask is scheduled #1': continues-as-new 6
  'first loop1.1/change4 plugin.ask has acted #1': reset 6
