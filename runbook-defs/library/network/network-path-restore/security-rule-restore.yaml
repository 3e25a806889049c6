block: security-rule-restore
title: Restore a security group rule after approval
region: ${params.region}
parameters:
  group: { type: string, description: Its id }
  rule: { type: string, description: A line of aws.ec2.rule-drift }
  change: { type: string, description: Who changed it last; approvers see it }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: fix, action: aws.ec2.rule-fix, with: { resource: "${params.group}", rule: "${params.rule}" } }
  - id: inbound                           # undo: revoked again, when a responder orders it
    title: Allow ${params.rule}
    when: steps.fix.operation == "AuthorizeSecurityGroupIngress"
    gate: 'Allow "${params.rule}" in ${params.group} again? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: AuthorizeSecurityGroupIngress,
            params: { groupId: "${params.group}", ipPermissions: "${steps.fix.request.ipPermissions}" } }
  - id: outbound
    title: Allow ${params.rule}
    when: steps.fix.operation == "AuthorizeSecurityGroupEgress"
    gate: 'Allow "${params.rule}" in ${params.group} again? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: AuthorizeSecurityGroupEgress,
            params: { groupId: "${params.group}", ipPermissions: "${steps.fix.request.ipPermissions}" } }
