runbook: key-back
title: Keep a key from being deleted
category: security
owner: "@sre"
target: account
lock: security
steps:
  - id: keep
    gate: Keep the key?
    action: aws.call
    with: { service: kms, operation: CancelKeyDeletion, params: { keyId: k-1 } }
    undo: { none: The key stays. }
  - id: kept
    action: aws.call
    with: { service: kms, operation: DescribeKey, params: { keyId: "${steps.keep.keyId}" } }
    until: result.keyMetadata.keyState == "Disabled"
    within: 5m
