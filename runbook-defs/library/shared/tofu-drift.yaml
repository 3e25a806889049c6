skeleton: tofu-drift
summary: Plans the stack in the runbook's folder with OpenTofu or Terraform, and reports whether it has drifted. It changes nothing.
steps:
  - id: plan
    title: Plan the stack
    env: { TOFU_REPORT_ONLY: true }
    script.preview: { file: tofu-plan.sh }
  - id: same
    when: steps.plan.nothing
    finish: { outcome: done, message: The stack matches its files. }
  - id: drifted
    finish:
      outcome: handed-over
      message: "The stack differs from its files: ${steps.plan.summary}. Read the plan, and apply it or correct the files."
