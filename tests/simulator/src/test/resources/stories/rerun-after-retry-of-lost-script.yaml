files:
  first:
    steps:
    - id: group2
      steps:
      - id: group3
        steps:
        - id: loop4
          foreach:
            in: "['a', 'b']"
            as: item4
            at-most: 2
          steps:
          - id: read5
            action: store.get
            with:
              host: "${item4}"
          - id: change6
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${item4}"
              script: "change ${VALUE}"
              env:
                VALUE: "${steps.read5.text}"
              outputs:
                receipt: string
            undo:
            - id: change7
              action: store.probe
              with:
                host: "${item4}"
                value: "on"
        lock: x
      gate:
        ask: Go?
deviations:
  'first loop4.1/change6 script.run has begun #1': host-reboots 4
  'first loop4.0/change6 script.run has acted #1': freeze 10
  'first has ended #1': rerun-failed 2
