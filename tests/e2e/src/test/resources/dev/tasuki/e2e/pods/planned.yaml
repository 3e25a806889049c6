runbook: planned-RUNNER
title: Apply a saved plan where no preview can run
owner: "@sre-oncall"
target: cluster
runner: RUNNER
folder: stack
secrets: { PASSWORD: "secret:runner/password" }
steps:
  - id: plan
    gate: Plan it?
    script.run: |
      cat plan.txt
      { echo "$PASSWORD"; seq 400000; } >"$TASUKI_FILES/plan"
      echo "plan=$TASUKI_FILES/plan" >>"$TASUKI_OUTPUT"
      echo edited >plan.txt
    with: { outputs: { plan: secret file } }
    undo: { none: The plan is deleted. }
  - id: apply
    gate: Apply ${steps.plan.stdout}?
    files: { PLAN: "${steps.plan.outputs.plan}" }
    script.run: |
      [ "$(head -n 1 "$PLAN")" = "$PASSWORD" ]
      { cat plan.txt; tail -n 1 "$PLAN"; } >/ledger/planned-RUNNER
    undo: { none: The file stays. }
