block: acl-entry-restore
title: Restore a network ACL entry, or remove a new one, after approval
region: ${params.region}
parameters:
  acl: { type: string, description: The network ACL }
  rule: { type: string, description: A line of aws.ec2.rule-drift; one that is present is removed }
  present: { type: list, of: string, max: 1000, description: The lines that the ACL has now }
  change: { type: string, description: Who changed it last; approvers see it }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: fix
    action: aws.ec2.rule-fix
    with: { resource: "${params.acl}", rule: "${params.rule}", present: "${params.present}" }
  - id: create
    title: Add the entry ${params.rule}
    when: steps.fix.operation == "CreateNetworkAclEntry"
    gate: 'Add "${params.rule}" for all subnets of ${params.acl}? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: CreateNetworkAclEntry, params: "${steps.fix.request}" }
    undo:
      - id: takeOut
        title: Remove the restored entry
        action: aws.call
        with: { service: ec2, operation: DeleteNetworkAclEntry, params: "${steps.fix.undo}" }
  - id: replace
    title: Set the entry ${params.rule}
    when: steps.fix.operation == "ReplaceNetworkAclEntry"
    gate: 'Replace "${steps.fix.replaces}" by "${params.rule}" in ${params.acl}? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: ReplaceNetworkAclEntry, params: "${steps.fix.request}" }
    undo:
      - id: setBack
        title: Set the entry back
        action: aws.call
        with: { service: ec2, operation: ReplaceNetworkAclEntry, params: "${steps.fix.undo}" }
  - id: remove
    title: Remove the entry ${params.rule}
    when: steps.fix.operation == "DeleteNetworkAclEntry"
    gate: 'Remove "${params.rule}" from ${params.acl}? It may keep an attacker out. Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: DeleteNetworkAclEntry, params: "${steps.fix.request}" }
    undo:
      - id: putBack
        title: Restore the denial
        action: aws.call
        with: { service: ec2, operation: CreateNetworkAclEntry, params: "${steps.fix.undo}" }
