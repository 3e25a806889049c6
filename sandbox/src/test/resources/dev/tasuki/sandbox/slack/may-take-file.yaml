runbook: may-take-file
title: Take a file
category: database
owner: "@sre"
target: none
parameters:
  orders: { type: file, optional: true }
steps:
  - assert: params.orders.hasValue()
    message: There are no orders.
