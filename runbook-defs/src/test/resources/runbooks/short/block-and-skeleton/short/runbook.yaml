runbook: release
target: account
region: eu-west-1
runner: local
env: { A: a }
extends: checked
fill:
  change: { run: install }
  after: { aws.call: { service: sts, operation: GetCallerIdentity } }
