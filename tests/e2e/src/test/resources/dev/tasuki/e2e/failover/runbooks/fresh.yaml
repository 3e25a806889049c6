runbook: fresh
title: Write two entries
category: storage
owner: "@sre"
target: none
lock: books/${params.entry}
parameters:
  entry: { type: name }
steps:
  - id: look
    action: http.request
    with: { system: books, method: GET, path: "/probe/{entry}", params: { entry: "${params.entry}-look" } }
    on-failure: continue
  - id: first
    action: http.request
    with: { system: books, method: PUT, path: "/probe/{entry}", params: { entry: "${params.entry}-first" }, body: { written: true } }
    undo: { none: The books keep every entry. }
