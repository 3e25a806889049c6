test: database
cases:
  - name: the commands for another machine are tasks, and the rollback is skipped
    responders:
      - { at: outline1, by: jiro, answer: { next: continue } }
      - { at: line3, by: jiro, answer: { next: done } }
      - { at: line8, by: jiro, answer: { next: skip } }
      - { at: section14, by: jiro, answer: { needed: true } }
      - { at: line21, by: jiro, answer: { next: skip } }
      - { at: line30, by: jiro, answer: { next: manual } }
      - { at: byHand3, by: hanako, approve: true }
      - { at: byHand3, by: jiro, answer: {} }
      - { at: line36, by: jiro, answer: { next: done } }
      - { at: section40, by: jiro, answer: { needed: false } }
    expect: { outcome: done, ran: [byHand3] }
