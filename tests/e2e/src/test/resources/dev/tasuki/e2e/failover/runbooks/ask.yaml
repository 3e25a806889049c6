runbook: ask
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
    action: http.request
    with: { system: books, method: POST, path: "/ask/{entry}", params: { entry: "${params.entry}-first" }, body: { written: true } }
    undo: { none: The books keep every entry. }
  - id: second
    action: http.request
    with: { system: books, method: POST, path: "/ask/{entry}", params: { entry: "${params.entry}-second" }, body: { written: true } }
    undo: { none: The books keep every entry. }
