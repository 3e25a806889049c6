runbook: orders-requeue
title: Requeue a customer's stuck orders with the application's own code
category: database
owner: "@platform-sre"
target: cluster
lock: orders
parameters:
  customer: { type: string, description: The customer's name }
steps:
  - id: requeue
    gate: Requeue the stuck orders of ${params.customer}?
    action: script.run
    with:
      runner: store-console
      interpreter: python3 # For Rails, write "bin/rails runner".
      file: orders-requeue.py
      env: { CUSTOMER: "${params.customer}" }
      outputs: { orders: int }
    undo: { none: The orders may already have shipped. }
outputs:
  orders: steps.requeue.outputs.orders
