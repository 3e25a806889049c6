test: orders-requeue
cases:
  - name: the run reports how many orders were requeued
    params: { customer: 山田商店 }
    answers:
      requeue: { outputs: { orders: 2 } }
    responders: [{ at: requeue, by: hanako, approve: true }]
    expect: { outcome: done, outputs: { orders: 2 } }
