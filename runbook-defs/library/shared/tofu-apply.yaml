skeleton: tofu-apply
summary: >-
  Plans the stack in the runbook's folder with OpenTofu or Terraform, shows the plan to the approvers, and applies that saved plan.
  If the plan has no changes, nobody is asked.
steps:
  - { id: before, slot: optional }
  - id: plan
    title: Plan the stack
    script.preview: { file: tofu-plan.sh }
  - id: apply
    title: Apply the plan
    gate: Apply this plan?
    script.run: { file: tofu-apply.sh, preview: "${steps.plan}" }
    timeout: 2h
    undo: { none: A plan cannot be taken back. Revert the files and apply again. }
  - { id: after, slot: optional }
