# The time is up while nobody has said whether the second change happened.
files:
  first:
    lock: x
    steps:
      - id: sale
        gate: { ask: "Go?", for: 5m }
        steps:
          - { id: raise, action: store.ask, with: { host: a, value: "on" } }
          - { id: open, action: store.ask, with: { host: b, value: "on" } }
          - { id: ready, action: store.get, with: { host: a }, until: result.ready, within: 1m }
deviations:
  "first open store.ask #1": answer-lost 1
  "first open hold waits #1": wait-too-long 3
