runbook: sample
runner: infra
steps:
  - id: all
    gate: Apply?
    steps:
      - id: apply
        preview: make plan
        script.run: make apply
        undo: { none: It stays. }
