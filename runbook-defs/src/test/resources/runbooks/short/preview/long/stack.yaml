runbook: stack
parameters:
  host: { type: name }
steps:
  - id: applyPreview
    when: params.host != "none"
    action: script.preview
    with:
      runner: infra
      host: ${params.host}
      env: { STACK: network, QUIET: "1" }
      script: make plan
    timeout: 20m
  - id: apply
    when: params.host != "none"
    gate: Apply this plan?
    action: script.run
    with:
      runner: infra
      identity: deploy
      host: ${params.host}
      env: { STACK: network }
      script: make apply
      preview: ${steps.applyPreview}
    undo: { none: It stays. }
