runbook: sample
runner: infra
steps:
  - id: plan
    script.preview: make plan
  - wait: 1h
  - id: apply
    gate: Apply?
    script.run: make apply
    with: { preview: "${steps.plan}" }
    undo: { none: It stays. }
