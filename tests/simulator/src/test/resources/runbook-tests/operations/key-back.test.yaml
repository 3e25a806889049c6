test: key-back
given:
  target: { name: prod }
cases:
  - name: two people keep the key
    answers:
      keep: { keyId: k-1 }
      kept: { keyMetadata: { keyState: Disabled } }
    responders: [{ at: keep, by: hanako, approve: true }, { at: keep, by: jiro, approve: true }]
    expect: { outcome: done, ran: [keep] }
