runbook: secret-care
title: Read and change what has secrets in it
category: security
owner: "@platform-sre"
target: account
lock: secrets
steps:
  - id: functions
    action: aws.call
    with: { service: lambda, operation: ListFunctions }
    evidence: The functions
  - id: task
    action: aws.call
    with: { service: ecs, operation: DescribeTaskDefinition, params: { taskDefinition: shop } }
  - id: tunnels
    action: aws.call
    with: { service: ec2, operation: DescribeVpnConnections }
    evidence: The tunnels
  - id: badlySigned
    action: aws.call
    with: { service: eks, operation: ListClusters }
    on-failure: continue
  - id: changes
    gate: Change ${steps.functions.functions[0].functionName} and ${steps.task.taskDefinition.family}?
    steps:
      - id: memory
        action: aws.call
        with: { service: lambda, operation: UpdateFunctionConfiguration, params: { functionName: shop, memorySize: 512 } }
        evidence: The changed function
        undo: { none: More memory does no harm. }
      - id: password
        action: aws.call
        with:
          service: rds
          operation: ModifyDBInstance
          params: { dbInstanceIdentifier: orders, masterUserPassword: "secret:aws-secretsmanager/orders" }
        evidence: The new password
        undo: { none: The old password has leaked. }
  - id: available
    action: aws.call
    with: { service: rds, operation: DescribeDBInstances }
    until: size(result.dbInstances) == 1
    within: 1m
