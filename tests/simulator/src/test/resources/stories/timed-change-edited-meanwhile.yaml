# Somebody edits the target, and a responder keeps one change and restores the other.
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
  "first sale is in effect #1": target-drifts 1
  "first open/undo hold #1": skip 1
