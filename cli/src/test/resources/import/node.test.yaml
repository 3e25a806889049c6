test: node
cases:
  - name: only what a responder chooses runs, and it gets the value that an earlier script found
    answers:
      run32: { outputs: { var_INSTANCE: i-1 } }
      run36: {}
    responders:
      - { at: outline1, by: jiro, answer: { next: continue } }
      - { at: line7, by: jiro, answer: { next: done } }
      - { at: section9, by: jiro, answer: { needed: true } }
      - { at: line14, by: jiro, answer: { next: skip } }
      - { at: line24, by: jiro, answer: { next: done } }
      - { at: line32, by: jiro, answer: { next: run } }
      - { at: values32, by: jiro, answer: { nodeName: n1 } }
      - { at: run32, by: hanako, approve: true }
      - { at: line36, by: jiro, answer: { next: run } }
      - { at: run36, by: hanako, approve: true }
      - { at: line37, by: jiro, answer: { next: skip } }
      - { at: line42, by: jiro, answer: { next: skip } }
      - { at: section44, by: jiro, answer: { needed: false } }
    expect:
      outcome: done
      ran: [run32, run36]
      inputs:
        run36: { env: { VAR_INSTANCE: i-1 } }
  - name: a responder stops the run before any change
    responders:
      - { at: outline1, by: jiro, answer: { next: continue } }
      - { at: line7, by: jiro, answer: { next: done } }
      - { at: section9, by: jiro, answer: { needed: true } }
      - { at: line14, by: jiro, answer: { next: stop } }
    expect: { outcome: handed-over, ran: [] }
  - name: a check that finds nothing leads to a form, and does not hold the run
    params: { nodeName: n1 }
    answers:
      run14: { exitCode: 99 }
    responders:
      - { at: outline1, by: jiro, answer: { next: continue } }
      - { at: line7, by: jiro, answer: { next: done } }
      - { at: section9, by: jiro, answer: { needed: true } }
      - { at: line14, by: jiro, answer: { next: run } }
      - { at: run14, by: hanako, approve: true }
      - { at: check14, by: jiro, answer: { next: continue } }
      - { at: line24, by: jiro, answer: { next: stop } }
    expect: { outcome: handed-over, ran: [run14] }
  - name: a dry run has no result of a check, and asks nothing about it
    mode: dry-run
    params: { nodeName: n1 }
    responders:
      - { at: dryRun, by: jiro, answer: {} }
      - { at: outline1, by: jiro, answer: { next: continue } }
      - { at: line7, by: jiro, answer: { next: done } }
      - { at: section9, by: jiro, answer: { needed: true } }
      - { at: line14, by: jiro, answer: { next: run } }
      - { at: line24, by: jiro, answer: { next: stop } }
    expect: { outcome: handed-over, ran: [] }
