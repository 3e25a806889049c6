guard: secret-not-rotated
title: Nobody else has rotated the secret since this run began
parameters:
  secret: { type: string, description: "Name or ARN; without one, the check is skipped" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: rotation
    when: params.secret != ""
    action: aws.call
    with: { service: secretsmanager, operation: DescribeSecret, region: "${params.region}",
            params: { secretId: "${params.secret}" } }
    keep: { since: result.lastRotatedDate > run.started }
  - assert: "!steps.rotation.since.orValue(false)"
    message: ${params.secret} was rotated meanwhile. Restart what uses it, and check that the old value is refused.
