runbook: add-line
title: Return a file with a line added
category: database
owner: "@sre-oncall"
target: cluster
lock: vault
parameters:
  data: { type: file }
  note: { type: file, optional: true }
steps:
  - id: add
    gate: Add a line?
    action: script.run
    with:
      runner: vault
      files: { DATA: "${params.data}", NOTE: '${params.note.orValue("")}' }
      outputs: { longer: file }
      script: |
        set -eu
        test -z "$NOTE"
        { cat "$DATA"; echo added; } >"$TASUKI_FILES/<b> 結果.html"
        echo "longer=$TASUKI_FILES/<b> 結果.html" >>"$TASUKI_OUTPUT"
    undo: { none: It changes nothing. }
  - id: count
    action: script.read
    with:
      runner: vault
      files: { LONGER: "${steps.add.outputs.longer}" }
      script: tail -c 6 "$LONGER"
  - assert: steps.count.stdout.startsWith("added")
    message: The second script did not get the file of the first.
