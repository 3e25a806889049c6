runbook: sample
runner: infra
steps:
  - id: look
    preview: make plan
    script.read: make test
