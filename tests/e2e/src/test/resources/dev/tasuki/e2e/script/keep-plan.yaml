runbook: keep-plan
title: Pass a secret file to a later script
category: database
owner: "@sre-oncall"
target: cluster
lock: vault
runner: vault
outputs:
  plan: steps.plan.outputs.plan
steps:
  - id: plan
    secrets: { ADMIN: "secret:runner/admin" }
    script.read: |
      { head -c 1048000 /dev/urandom; echo "$ADMIN"; } >"$TASUKI_FILES/plan"
      echo "plan=$TASUKI_FILES/plan" >>"$TASUKI_OUTPUT"
    with: { outputs: { plan: secret file } }
  - id: apply
    gate: Apply the plan?
    files: { PLAN: "${steps.plan.outputs.plan}" }
    script.run: tail -c 19 "$PLAN" >/srv/applied
    undo: { none: It changes nothing. }
