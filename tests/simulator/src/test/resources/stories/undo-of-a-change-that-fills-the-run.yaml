# The undo gets the receipt from a result that is too large, and the second change never begins.
files:
  first:
    lock: x
    steps:
      - id: raise
        gate: Go?
        action: store.ask
        with: { host: a, value: "on" }
        undo:
          - { id: lower, action: store.ask, with: { host: a, value: "${steps.raise.receipt.orValue('none')}" } }
      - { id: next, gate: "Go on?", action: store.ask, with: { host: b, value: "on" } }
deviations:
  "first raise store.ask answers #1": result-large 12
  "first next hold #1": retry 1
  "first next hold #2": abort-and-undo 1
