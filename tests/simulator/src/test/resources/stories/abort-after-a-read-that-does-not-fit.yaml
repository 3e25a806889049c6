# The third page does not fit, and the abort still takes the change back.
files:
  first:
    lock: x
    steps:
      - { id: close, gate: "Go?", action: store.ask, with: { host: a, value: "on" } }
      - id: pages
        foreach: { in: "['a', 'b', 'c']", as: host }
        steps:
          - { id: read, action: store.get, with: { host: "${host}" } }
deviations:
  "first pages.0/read store.get answers #1": result-large 3
  "first pages.1/read store.get answers #1": result-large 3
  "first pages.2/read store.get answers #1": result-large 3
  "first pages.2/read hold #1": abort-and-undo 1
