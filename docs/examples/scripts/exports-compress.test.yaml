test: exports-compress
given:
  params: { month: 2026-11 }
  answers:
    claim: { phase: Bound }
  responders: [{ at: compress, by: hanako, approve: true }]
cases:
  - name: the exports are compressed
    expect: { outcome: done, ran: [compress] }
  - name: a script that fails midway can be undone
    answers:
      compress: { exitCode: 1 }
    more-responders: [{ at: compress, by: taro, choose: undo, reason: the volume is full }]
    expect: { outcome: failed, undone: [compress] }
