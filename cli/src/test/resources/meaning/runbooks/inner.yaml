runbook: inner
title: The spare node
category: node
owner: "@dba"
target: cluster
steps:
  - { id: spare, gate: "Close the spare?", action: kubernetes.cordon, with: { node: spare } }
