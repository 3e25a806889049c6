guard: identity-untouchable
title: The identity is not one that must never be contained
# Whatever a runbook says, the worker also refuses all roles of tasuki.yml and those under break-glass.
parameters:
  arn: { type: string, description: Of the user or role }
steps:
  - id: caller
    action: aws.call
    with: { service: sts, operation: GetCallerIdentity }
  - assert: params.arn.split(":")[4] == steps.caller.account
    message: ${params.arn} is not in the account ${steps.caller.account}.
  - assert: '!params.arn.matches(":root$|:role/(aws-service-role/|aws-reserved/|OrganizationAccountAccessRole$)")'
    message: AWS manages ${params.arn}, or it is a break-glass identity of the account.
  - assert: >-
      params.arn != steps.caller.arn && !(params.arn.contains(":role/")
      && steps.caller.arn.contains(":assumed-role" + params.arn.substring(params.arn.lastIndexOf("/")) + "/"))
    message: Tasuki itself runs as ${params.arn}.
