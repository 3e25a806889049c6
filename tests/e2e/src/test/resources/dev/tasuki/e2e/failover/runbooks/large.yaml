runbook: large
title: Write an entry after a large read
category: storage
owner: "@sre"
target: none
lock: books/${params.entry}
parameters:
  entry: { type: name }
steps:
  - id: look
    action: http.request
    with: { system: books, method: GET, path: "/probe/{entry}", params: { entry: "${params.entry}-large" } }
  - id: first
    when: size(steps.look.body.pages) > 0
    gate: Write the entry?
    action: http.request
    with: { system: books, method: PUT, path: "/probe/{entry}", params: { entry: "${params.entry}-first" }, body: { written: true } }
    undo: { none: The books keep every entry. }
