runbook: release
title: release
target: account
lock: release
steps:
  - id: before
    action: script.read
    with: { runner: local, env: { A: a }, script: "echo \"${A}\"\n" }
  - { id: change, gate: Go on?, run: install }
  - id: after
    action: aws.call
    with: { service: sts, operation: GetCallerIdentity, region: eu-west-1 }
