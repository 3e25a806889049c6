runbook: safe
title: Write two entries
category: storage
owner: "@sre"
target: none
lock: books/${params.entry}
parameters:
  entry: { type: name }
steps:
  - id: first
    gate: Write the first entry?
    action: pager.event
    with: { op: trigger, service: books, key: "${params.entry}-first", summary: An entry }
    undo: { none: The books keep every entry. }
  - id: second
    action: pager.event
    with: { op: trigger, service: books, key: "${params.entry}-second", summary: An entry }
    undo: { none: The books keep every entry. }
