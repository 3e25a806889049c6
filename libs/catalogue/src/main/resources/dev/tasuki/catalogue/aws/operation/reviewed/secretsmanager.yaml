answers-secret: [BatchGetSecretValue, GetRandomPassword, GetSecretValue]
looks:
  secret: { by: DescribeSecret, with: { secretId: "${params.secretId}" } }
changes:
  RotateSecret:
    risk: disruptive
    repeat: token
    look: secret
    facts: { secret: result.arn, rotatedBy: result.rotationLambdaARN }
    after: { rotatedBy: params.rotationLambdaARN }
  PutSecretValue:
    risk: dangerous
    repeat: token
    look: secret
    facts: { secret: result.arn }
  # No undo: only the runbook knows which version had the stage, if any.
  UpdateSecretVersionStage: { risk: disruptive, repeat: safe }
