files:
  first:
    steps:
    - id: loop2
      foreach:
        in: "['a', 'b']"
        as: item2
        at-most: 2
      steps:
      - id: change3
        gate:
          ask: Go?
        lock: "y"
        action: script.run
        with:
          runner: hosts
          identity: deploy
          host: "${item2}"
          script: "change ${VALUE}"
          env:
            VALUE: "on"
          outputs:
            receipt: string
        undo:
          none: It stays.
      - id: call5
        run: child
        with:
          host: "${item2}"
  child:
    steps:
    - id: change6
      action: plugin.probe
      with:
        host: "${params.host}"
        value: "on"
    - id: check7
      assert: steps.change6.receipt == 'skipped'
      message: It is wrong.
deviations:
  'first has ended #1': rerun-failed 6
  'again-first loop2.1/change3 script.run/look #1': worker-dies-at-once 2
  'again-first loop2.0/change3 script.run/reserve #1': worker-dies-at-once 12
  'again-first loop2.0/change3 script.run is scheduled #1': history-lost 5
  'again-first loop2.0/change3 script.run #1': script-slow 2
  'again-first loop2.0/change3 script.run has begun #1': history-lost 1
