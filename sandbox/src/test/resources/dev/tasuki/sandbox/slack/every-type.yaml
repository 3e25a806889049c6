runbook: every-type
title: Ask for a value of each type
category: communication
owner: "@sre-oncall"
target: cluster
parameters:
  namespace: { type: name }
  nodes: { type: list, of: name, optional: true }
  count: { type: int, formerly: amount, default: 2, min: 1, max: 5 }
  ratio: { type: number, default: 0.5 }
  force: { type: bool, default: false }
  patience: { type: duration, default: 5m, max: 30m }
  at: { type: timestamp, optional: true }
  link: { type: url, optional: true }
  ticket: { type: string, optional: true, pattern: "OPS-[0-9]+" }
  speed: { type: string, choices: [slow, fast], default: slow }
  notes: { type: list, of: string, optional: true }
  helper: { type: person, optional: true }
steps:
  - finish: { outcome: done, message: Nothing to do. }
