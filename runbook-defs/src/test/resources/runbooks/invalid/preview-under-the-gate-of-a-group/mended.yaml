runbook: sample
runner: infra
steps:
  - id: apply
    gate: Apply?
    preview: make plan
    script.run: make apply
    undo: { none: It stays. }
