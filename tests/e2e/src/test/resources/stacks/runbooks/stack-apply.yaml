runbook: stack-apply
extends: tofu-apply
folder: stack
target: cluster
runner: infra
lock: stacks/${params.name}
triggers:
  - { source: any, when: alert.name == "Resize", target: prod-a, with: { name: standing, size: "${int(alert.labels.size)}" }, start: execute }
parameters:
  name: { type: name }
  size: { type: int, default: 1 }
env: { TF_WORKSPACE: "${params.name}", TF_VAR_size: "${params.size}", NAME: "${params.name}" }
secrets: { TF_VAR_password: "secret:runner/password" }
