runbook: pass-to-child
title: Pass values to a child
category: queue
owner: "@sre-oncall"
target: cluster
lock: pass-to-child
parameters: PARAMETERS
steps:
  - { id: child, run: pass-on, with: PASSED }
