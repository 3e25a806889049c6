files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
        at-most: 2
      steps:
      - id: loop3
        foreach:
          in: "['a', 'b', 'c']"
          as: item3
          at-most: 2
        gate:
          ask: Go?
        steps:
        - id: read4
          action: store.get
          with:
            host: "${item3}"
        - id: change5
          action: plugin.probe
          with:
            host: "${item3}"
            value: "${steps.read4.text}"
deviations:
  'first loop1.0/loop3 gate waits #1': wait-too-long 4
  'first loop1.1/loop3 gate waits #1': wait-too-long 3
  'first loop1.1/loop3.0/change5 plugin.probe #1': worker-dies-at-once 2
  'first loop1.1/loop3.1/change5 plugin.probe has begun #1': host-dead 8
  'first loop1.1/loop3.0/change5 plugin.probe/probe has acted #1': continues-as-new
    1
