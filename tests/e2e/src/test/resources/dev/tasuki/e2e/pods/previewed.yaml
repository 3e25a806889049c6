runbook: previewed-RUNNER
title: Apply a saved plan
owner: "@sre-oncall"
target: cluster
runner: RUNNER
folder: stack
steps:
  - id: apply
    gate: Apply it?
    secrets: { PASSWORD: "secret:runner/password" }
    preview: |
      cat plan.txt
      { echo "$PASSWORD"; seq 400000; } >"$TASUKI_FILES/plan"
      echo "file=$TASUKI_FILES/plan" >>"$TASUKI_OUTPUT"
      echo edited >plan.txt
    script.run: |
      [ "$(head -n 1 "$TASUKI_PREVIEW")" = "$PASSWORD" ]
      { cat plan.txt; tail -n 1 "$TASUKI_PREVIEW"; } >/ledger/previewed-RUNNER
    undo: { none: The file stays. }
