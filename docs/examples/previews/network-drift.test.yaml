test: network-drift
cases:
  - name: drift is handed over
    answers:
      plan: { summary: "0 to add, 1 to change, 0 to destroy" }
    expect: { outcome: handed-over, message: 1 to change }
  - name: a stack that matches is done
    answers:
      plan: { nothing: true }
    expect: { outcome: done }
