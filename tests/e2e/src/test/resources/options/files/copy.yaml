runbook: copy
title: Return a copy of a file
category: database
owner: "@sre"
target: none
parameters:
  original: { type: file }
steps:
  - id: copy
    action: script.read
    with:
      runner: local
      files: { ORIGINAL: "${params.original}" }
      outputs: { copy: file }
      script: echo "copy=$ORIGINAL" >> "$TASUKI_OUTPUT"
