files:
  first:
    steps:
    - id: change3
      action: store.token
      with:
        host: "${params.host}"
        value: "on"
    - id: end5
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'first change3/undo store.token-back #1': answer-lost 8
  'first change3/undo store.token-back has begun #1': continues-as-new 6
  'first change3/undo:settle timer #1': history-lost 4
  'first change3/undo store.token-back is scheduled #2': history-lost 3
