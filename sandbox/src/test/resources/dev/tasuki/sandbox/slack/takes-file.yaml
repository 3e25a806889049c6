runbook: takes-file
title: Take a file
category: database
owner: "@sre"
target: none
parameters:
  orders: { type: file }
steps:
  - assert: params.orders != ""
    message: There are no orders.
