test: network-apply
cases:
  - name: the plan is approved and applied
    answers:
      plan: { added: 1, changed: 0, destroyed: 0 }
    responders: [{ at: apply, by: hanako, approve: true }]
    expect: { outcome: done, ran: [apply] }
  - name: without changes nobody is asked
    answers:
      plan: { nothing: true }
    expect: { outcome: done, ran: [] }
