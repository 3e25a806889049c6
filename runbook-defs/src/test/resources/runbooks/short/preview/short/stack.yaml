runbook: stack
runner: infra
identity: deploy
env: { STACK: network }
parameters:
  host: { type: name }
steps:
  - id: apply
    when: params.host != "none"
    gate: Apply this plan?
    host: ${params.host}
    preview: { script: make plan, env: { QUIET: "1" }, timeout: 20m }
    script.run: make apply
    undo: { none: It stays. }
