files:
  first:
    steps:
    - id: change1
      gate:
        ask: Go?
      action: plugin.probe
      with:
        host: "${params.host}"
        value: "on"
    - id: loop4
      foreach:
        in: "['a', 'b', 'c']"
        as: item4
        at-most: 2
        stop-after: 3
      gate:
        ask: Go?
      steps:
      - id: change5
        action: plugin.safe
        with:
          host: "${item4}"
          value: "on"
deviations:
  'first tasuki.gate-policy has acted #2': no-worker 9
  'first loop4.0/change5 hold #1': close 1
  'first loop4.1/change5 hold #1': retry-with-other-input 1
  'first loop4.0/change5 hold #2': close 4
  'first loop4.0/change5 hold #4': retry-with-other-input 3
