# The run can keep the log, but not return it.
files:
  first:
    outputs: { page: steps.read }
    steps:
      - { id: read, action: store.get, with: { host: a } }
deviations:
  "first read store.get answers #1": result-large 5
