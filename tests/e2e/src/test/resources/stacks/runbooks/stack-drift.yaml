runbook: stack-drift
extends: tofu-drift
folder: stack
target: cluster
runner: infra
parameters:
  name: { type: name }
env: { TF_WORKSPACE: "${params.name}", TF_VAR_size: 1, NAME: "${params.name}" }
secrets: { TF_VAR_password: "secret:runner/password" }
