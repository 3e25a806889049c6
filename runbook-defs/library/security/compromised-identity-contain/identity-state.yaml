block: identity-state
title: Find an IAM user or role, and save it as it is
parameters:
  identity: { type: string, description: user/NAME or role/NAME; empty for the user of the key }
  key: { type: string, description: The id of an access key; may be empty }
steps:
  - id: holder
    when: params.key.startsWith("AKIA")
    action: aws.call
    with: { service: iam, operation: GetAccessKeyLastUsed, params: { accessKeyId: "${params.key}" } }
  - set: { name: 'steps.holder.userName.orValue(params.identity.split("/")[?1].orValue(""))' }
  - assert: vars.name != ""
    message: Specify "identity", or the long-term "key" (AKIA…) of an IAM user.
  - assert: '!steps.holder.hasValue() || params.identity in ["", "user/" + vars.name]'
    message: ${params.key} belongs to ${vars.name}, and not to ${params.identity}.
  - id: user
    when: '!params.identity.startsWith("role/")'
    action: aws.call
    with: { service: iam, operation: GetUser, params: { userName: "${vars.name}" } }
    evidence: The user before containment
    keep: { arn: result.user.arn }
  - id: role
    when: params.identity.startsWith("role/")
    action: aws.call
    with: { service: iam, operation: GetRole, params: { roleName: "${vars.name}" } }
    evidence: The role and who may assume it
    keep: { arn: result.role.arn }
outputs:
  name: vars.name
  arn: steps.user.arn.or(steps.role.arn).orValue("")
  isRole: steps.role.hasValue()
  lastingKey: 'steps.holder.hasValue() ? params.key : ""'    # a temporary one cannot be deactivated
