test: dead-cluster
cases:
  - name: a cluster that does not answer is given up within seconds
    answers: { nodes: { error: transient } }
    expect: { outcome: done, outputs: { why: transient }, within: 1m }
  - name: who is forbidden to read is told so
    answers: { nodes: { error: denied } }
    expect: { outcome: done, outputs: { why: denied } }
  - name: a read that answers has no failure
    answers: { nodes: { items: [ { name: n1 } ] } }
    expect: { outcome: done, outputs: { why: "", ready: 1 } }
