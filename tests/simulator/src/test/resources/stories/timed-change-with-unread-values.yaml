# One read of the values succeeds when it is repeated. The other never does, so the run asks.
files:
  first:
    steps:
      - id: sale
        gate: { ask: "Go?", for: 5m }
        steps:
          - id: raise
            action: store.ask
            with: { host: a, value: "on" }
            undo: [{ id: lower, action: store.ask, with: { host: a, value: "off" } }]
          - id: open
            action: store.ask
            with: { host: b, value: "on" }
            undo:
              - id: group
                steps: [{ id: close, action: store.ask, with: { host: b, value: "off" } }]
deviations:
  "first raise/undo/lower store.ask/values #1": refused 1
  "first open/undo/close store.ask/values #1": refused 1
  "first open/undo/close store.ask/values #2": refused 1
  "first open/undo/close store.ask/values #3": refused 1
  "first raise/undo/lower hold #1": skip 1
  "first open/undo/close hold #1": skip 1
