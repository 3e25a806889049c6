runbook: mild-and-final
title: Say something, then the last word
category: communication
owner: "@sre-oncall"
target: cluster
lock: channel
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node }
    evidence: The nodes
  - id: first
    gate: Say something?
    action: slack.post
    with: { text: Something }
  - id: last
    gate: Say the last word?
    action: slack.post
    risk: irreversible
    with: { text: The last word }
    undo: { none: It has been read. }
  - id: afterwards
    action: kubernetes.list
    with: { kind: Node }
    until: size(result.items) > 0
    within: 5m
