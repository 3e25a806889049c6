# Nobody answers the held verification before the extended time is up.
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
  "first ready store.get #1": refused 1
  "first ready hold waits #1": wait-too-long 12
  "first sale timed #1": extend 4
