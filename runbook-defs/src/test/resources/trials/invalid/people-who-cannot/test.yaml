test: node-replace
given: { params: { node: n1 } }
cases:
  - name: one
    responders:
      - { at: drain, by: hanako, approve: true }
      - { at: replace, by: hanako, answer: { nodes: [n1] } }
      - { at: repalce, by: hanako, approve: true }
      - { at: replace, approve: true, choose: retry }
      - { at: drain, by: hanako, choose: retyr }
      - { at: drain, by: hanako }
      - { at: drain, by: hanako, choose: skip, after: 5 }
    expect: { outcome: done }
