test: by-hand
given:
  responders:
    - { at: moved, by: hanako, approve: true }
    - { at: moved, by: jun, answer: { record: 192.0.2.7, proof: OPS-1 }, after: 30m }
    - { at: seen, by: jun, answer: { answers: true } }
cases:
  - name: what a person did is a change of the run
    expect:
      outcome: done
      ran: [moved]
      asked: [moved, moved, seen]
      outputs: { by: jun, proof: OPS-1, record: 192.0.2.7 }
  - name: a person takes it back
    responders:
      - { at: moved, by: hanako, approve: true }
      - { at: moved, by: jun, answer: { record: 192.0.2.7, proof: OPS-1 } }
      - { at: seen, by: jun, answer: { answers: false } }
      - { at: moved/undo, by: jun, answer: {} }
    expect: { outcome: refused, ran: [moved], undone: [moved] }
  - name: who is silent may have done it, so that people are asked
    responders:
      - { at: moved, by: hanako, approve: true }
      - { at: moved, silent: true }
      - { at: moved, by: jun, choose: done, fields: { by: jun, at: "2026-01-05T10:00:00Z", proof: "", fields: { record: 192.0.2.8 } } }
      - { at: seen, by: jun, answer: { answers: true } }
    expect: { outcome: done, outputs: { record: 192.0.2.8 } }
  - name: who did nothing is asked again
    responders:
      - { at: moved, by: hanako, approve: true }
      - { at: moved, silent: true }
      - { at: moved, by: jun, choose: retry }
      - { at: moved, by: jun, answer: { record: 192.0.2.9, proof: OPS-2 } }
      - { at: seen, by: jun, answer: { answers: true } }
    expect: { outcome: done, outputs: { record: 192.0.2.9 } }
