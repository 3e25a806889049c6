runbook: playbook-apply
extends: ansible-apply
folder: playbook
target: cluster
runner: infra
lock: playbooks/${params.name}
parameters:
  name: { type: name }
  hosts: { type: string, default: web-1 }
env: { NAME: "${params.name}", PLAYBOOK_LIMIT: "${params.hosts}" }
secrets: { PASSWORD: "secret:runner/password" }
