runbook: ask-name
title: Ask for a name
category: node
owner: "@sre-oncall"
target: none
steps:
  - id: which
    ask:
      text: Which node?
      who: ["@sre-oncall"]
      fields:
        node: { type: name, description: Name of the node }
