files:
  first:
    lock: x
    steps:
    - id: change
      gate:
        ask: Go?
      action: script.run
      with:
        runner: hosts
        identity: deploy
        host: "${params.host}"
        script: change
        env:
          VALUE: "on"
        outputs:
          receipt: string
      undo:
      - id: revert
        action: store.safe
        with:
          host: "${input.host}"
          value: "off"
deviations:
  'first change script.run #1': script-slow 12
  'first change script.run/follow has acted #1': reset 12
  'first change hold #1': abort-and-undo 12
