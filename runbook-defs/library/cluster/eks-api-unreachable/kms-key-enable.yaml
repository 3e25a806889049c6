block: kms-key-enable
title: Make a KMS key usable again
parameters:
  key: { type: string, description: Its ARN }
  keyState: { type: string, description: Disabled or PendingDeletion }
steps:
  - id: rescue
    title: Cancel the deletion of the key
    when: params.keyState == "PendingDeletion"
    action: aws.call
    with: { service: kms, operation: CancelKeyDeletion, params: { keyId: "${params.key}" } }
    undo: { none: Deleting the key would destroy what it encrypts. }
  - id: enable
    title: Enable the key
    action: aws.call
    with: { service: kms, operation: EnableKey, params: { keyId: "${params.key}" } }
    undo: { none: Disabling the key would cause the outage again. }
  - id: enabled
    action: aws.call
    with: { service: kms, operation: DescribeKey, params: { keyId: "${params.key}" } }
    until: result.keyMetadata.keyState == "Enabled"
    status: the key is ${result.keyMetadata.keyState}
    within: 5m
