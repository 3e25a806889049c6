runbook: aws-record-that-does-not-fit
title: Records that a request cannot take as they are
category: cluster
owner: "@platform-sre"
target: account
lock: function
steps:
  - id: old
    action: aws.call
    with: { service: lambda, operation: GetFunctionConfiguration, params: { functionName: a } }
  - id: change
    gate: Change it?
    action: aws.call
    with:
      service: lambda
      operation: UpdateFunctionConfiguration
      params:
        functionName: a
        tracingConfig: ${steps.old.tracingConfig}
        vpcConfig: ${steps.old.vpcConfig}
        environment: ${steps.old.environment}
    undo: { none: It stays. }
  - action: aws.call
    with: { service: lambda, operation: GetFunctionConfiguration, params: { functionName: a }, waiter: FunctionUpdated }
