runbook: take-over
title: Use the password of another run
category: security
owner: "@sre-oncall"
target: cluster
parameters:
  password: { type: secret }
steps:
  - id: take
    action: script.read
    evidence: The password was taken
    with:
      runner: vault
      secrets: { NEW: "${params.password}" }
      script: printf %s "$NEW" >>/srv/taken
