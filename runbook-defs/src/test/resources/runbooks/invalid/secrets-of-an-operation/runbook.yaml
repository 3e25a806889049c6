runbook: sample
title: A sample
category: node
owner: "@sre"
target: account
lock: database
parameters:
  plain: { type: string }
  hidden: { type: secret }
steps:
  - id: value
    action: aws.call
    with: { service: secretsmanager, operation: GetSecretValue, params: { secretId: shop } }
  - id: configure
    gate: Configure it?
    action: aws.call
    with:
      service: lambda
      operation: UpdateFunctionConfiguration
      params:
        functionName: shop
        tracingConfig: { mode: Activ }
        environment:
          variables:
            WRITTEN: hunter2
            PLAIN: ${params.plain}
            HIDDEN: ${params.hidden}
            REFERENCE: secret:env/SHOP
    undo: { none: It stays. }
  - id: configured
    action: aws.call
    with: { service: lambda, operation: GetFunctionConfiguration, params: { functionName: shop } }
    until: size(result.environment.variables) == 4
    within: 5m
