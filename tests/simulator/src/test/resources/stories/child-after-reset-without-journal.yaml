files:
  first:
    steps:
    - id: call1
      run: child
      with:
        host: "${params.host}"
  child:
    steps:
    - id: change2
      action: store.probe
      with:
        host: "${params.host}"
        value: "on"
    - id: end6
      finish:
        outcome: failed
        message: It did not help.
deviations:
  'the installation #1': no-journal 10
  'first call1 hold is open #1': reset 9
