block: route-restore
title: Restore a route after approval
region: ${params.region}
parameters:
  table: { type: string, description: The route table }
  rule: { type: string, description: A line of aws.ec2.rule-drift }
  present: { type: list, of: string, max: 1000, description: The lines that the table has now }
  change: { type: string, description: Who changed it last; approvers see it }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: fix
    action: aws.ec2.rule-fix
    with: { resource: "${params.table}", rule: "${params.rule}", present: "${params.present}" }
  - set: { endpoint: 'params.rule.split(" ")[1]' }    # if the route is that of a gateway endpoint, which makes it itself
  - id: create
    title: Add the route ${params.rule}
    when: steps.fix.operation == "CreateRoute"
    gate: 'Add "${params.rule}" for all subnets of ${params.table}? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: CreateRoute, params: "${steps.fix.request}" }
    undo:
      - id: takeOut
        title: Remove the restored route
        action: aws.call
        with: { service: ec2, operation: DeleteRoute, params: "${steps.fix.undo}" }
  - id: replace
    title: Set the route ${params.rule}
    when: steps.fix.operation == "ReplaceRoute"
    gate: 'Replace "${steps.fix.replaces}" by "${params.rule}" in ${params.table}? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: ReplaceRoute, params: "${steps.fix.request}" }
    undo:
      - id: setBack
        title: Set the route back
        action: aws.call
        with: { service: ec2, operation: ReplaceRoute, params: "${steps.fix.undo}" }
  - id: associate
    title: Associate ${vars.endpoint} with the route table
    when: steps.fix.operation == "ModifyVpcEndpoint"
    gate: 'Add "${params.rule}" for all subnets of ${params.table}? Their open connections to that service break. Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: ModifyVpcEndpoint,
            params: { vpcEndpointId: "${vars.endpoint}", addRouteTableIds: ["${params.table}"] } }
    undo:
      - id: dissociate
        title: Remove the route table from the endpoint
        action: aws.call
        with: { service: ec2, operation: ModifyVpcEndpoint,
                params: { vpcEndpointId: "${vars.endpoint}", removeRouteTableIds: ["${params.table}"] } }
