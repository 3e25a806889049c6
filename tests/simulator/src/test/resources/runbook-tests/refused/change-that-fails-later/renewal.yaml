runbook: renewal
title: A sample
category: node
owner: "@sre"
target: cluster
lock: nodes
steps:
  - id: renew
    gate: Replace the nodes?
    action: aws.call
    with: { service: eks, operation: UpdateNodegroupVersion, params: { clusterName: prod-a, nodegroupName: workers } }
    undo: { none: New nodes stay. }
  - id: renewed
    action: aws.call
    with: { service: eks, operation: DescribeUpdate, params: { name: prod-a, updateId: "${steps.renew.update.id}" } }
    until: result.update.status == "Successful"
    give-up: result.update.status in ["Failed", "Cancelled"]
    within: 12h
