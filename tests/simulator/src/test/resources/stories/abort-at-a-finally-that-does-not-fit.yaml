# The runbook's own finally is held for a replaced input, and a responder leaves everything as it is.
files:
  first:
    steps:
      - { id: raise, action: store.token, with: { host: "${params.host}", value: "on" } }
    finally:
      - { id: lower, action: store.safe, with: { host: "${params.host}", value: "off" } }
deviations:
  "first raise store.token #1": fails-halfway 5
  "first raise hold #1": retry-with-other-input 2
  "first lower hold #1": abort-and-leave 1
