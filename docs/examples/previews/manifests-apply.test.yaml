test: manifests-apply
cases:
  - name: the differences are approved and applied
    answers:
      applyPreview: { text: "-  pool: \"20\"\n+  pool: \"50\"\n", forecast: true }
    responders: [{ at: apply, by: hanako, approve: true }]
    expect: { outcome: done, ran: [apply] }
  - name: without differences nobody is asked
    answers:
      applyPreview: { nothing: true }
    expect: { outcome: done, ran: [] }
