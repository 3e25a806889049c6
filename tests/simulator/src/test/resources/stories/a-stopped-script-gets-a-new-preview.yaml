files:
  first:
    steps:
    - id: change1
      gate:
        ask: Go?
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: "change ${VALUE} work.sh"
        env:
          VALUE: "on"
      timeout: 20s
      undo:
        none: It stays.
      preview: preview
deviations:
  "first change1 script.run #1": script-slow 12
  "first change1 hold #1": retry 1
