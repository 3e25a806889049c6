files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
        stop-after: 3
      steps:
      - id: both2
        parallel:
        - id: group4
          steps:
          - id: wait5
            wait: 3s
          timeout: 40s
        - id: loop7
          foreach:
            in: "['a', 'b', 'c']"
            as: item7
            at-most: 2
          timeout: 40s
          gate:
            ask: Go?
          guards:
          - calm
          steps:
          - id: change8
            gate:
              ask: Go?
            action: store.safe
            with:
              host: "${item7}"
              value: "on"
deviations:
  'first loop1.0/loop7.1/change8 store.safe has begun #1': pause-run 7
  'first loop1.0/group4 hold is open #1': reset 2
  'first loop1.1/loop7 gate waits #2': wait-too-long 2
  'first loop1.1/loop7.1/change8 store.safe/look has acted #1': reset 5
