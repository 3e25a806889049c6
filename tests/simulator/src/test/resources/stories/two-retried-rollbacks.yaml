files:
  first:
    lock: "y"
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b']"
        as: item1
      gate:
        ask: Go?
      steps:
      - id: change2
        finally:
        - id: loop3
          foreach:
            in: "['a', 'b', 'c']"
            as: item3
          timeout: 40s
          steps:
          - id: change4
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${item3}"
              script: change
              env:
                VALUE: "${run.runbook}"
              outputs:
                receipt: string
              probe: check
        action: store.safe
        with:
          host: "${item1}"
          value: "on"
deviations:
  'first loop1.0/loop3.1/change4 script.run/reserve is scheduled #1': pause-run 4
  'first loop1.1/loop3.2/change4 script.run #1': fails-halfway 9
