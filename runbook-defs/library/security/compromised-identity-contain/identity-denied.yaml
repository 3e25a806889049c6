block: identity-denied
title: Wait until IAM denies sessions from before this run
parameters:
  arn: { type: string, description: Of the user or role }
steps:
  - id: simulated
    action: aws.call
    with:
      service: iam
      operation: SimulatePrincipalPolicy
      params:
        policySourceArn: ${params.arn}
        actionNames: ["iam:CreateAccessKey", "s3:GetObject", "sts:AssumeRole"]
        contextEntries:
          - contextKeyName: aws:TokenIssueTime
            contextKeyType: date
            contextKeyValues: ["${string(timestamp(int(run.started) - 60))}"]
    keep: { decisions: "distinct(result.evaluationResults.map(r, r.evalDecision))" }
    until: result.decisions == ["explicitDeny"]
    status: 'decisions of IAM''s policy simulator: ${listed(result.decisions, "none")}'
    within: 5m
