drill: practice
objective: Answer a page
target: prod-a
abort-word: sunflower
injects:
  - at: 0s
    alert: { title: Checkout pods are pending, severity: sev3 }
