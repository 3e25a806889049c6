files:
  first:
    steps:
    - id: change1
      gate:
        ask: Go?
      action: store.ask
      with:
        host: "${params.host}"
        value: "on"
    - id: end11
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'first change1 store.ask has begun #1': approver-leaves 10
  'first change1 store.ask has acted #1': reset 12
  'first change1 hold #1': retry-with-other-input 4
  'first change1 hold #2': retry-with-other-input 6
