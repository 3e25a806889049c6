runbook: ask-dba
title: Cordon the node of the database
category: node
owner: "@sre-oncall"
target: cluster
steps:
  - id: cordon
    gate: { ask: "Cordon it?", approvers: ["@dba"] }
    action: kubernetes.cordon
    with: { node: SOME_NODE }
