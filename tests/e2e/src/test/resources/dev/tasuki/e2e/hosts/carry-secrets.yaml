runbook: carry-secrets
target: cluster
folder: site
runner: hosts
host: ${params.host}
parameters:
  host: { type: string }
steps:
  - id: plan
    gate: Plan?
    script.run: |
      cp prod.tfvars "$TASUKI_FILES/plan"
      echo "plan=$TASUKI_FILES/plan" >> "$TASUKI_OUTPUT"
    with: { outputs: { plan: secret file } }
    undo: { none: It changes nothing. }
  - id: apply
    gate: Apply?
    files: { PLAN: "${steps.plan.outputs.plan}" }
    script.run: |
      touch /srv/stall.reached
      while [ -e /srv/stall ]; do sleep 0.2; done
      cp "$PLAN" "$TASUKI_FILES/copy"
    undo: { none: It changes nothing. }
