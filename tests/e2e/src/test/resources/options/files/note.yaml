runbook: note
title: Write a note
category: pod
owner: "@sre"
target: none
lock: notes
steps:
  - id: form
    ask:
      text: What should be noted?
      who: ["@sre"]
      fields:
        word: { type: name }
  - id: before
    action: script.read
    with: { runner: local, script: ls }
    evidence: The notes before
  - id: write
    gate: Write ${steps.form.word}?
    action: script.run
    risk: irreversible
    with:
      runner: local
      env: { WORD: "${steps.form.word}" }
      script: echo "$WORD" >>notes; exit 3
    undo: { none: A note stays. }
