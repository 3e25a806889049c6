runbook: aws-waits-itself
title: A waiter, or an action that waits itself, needs no until
category: cluster
owner: "@platform-sre"
target: account
lock: workers
steps:
  - id: group
    action: aws.call
    with: { service: eks, operation: DescribeNodegroup, params: { clusterName: a, nodegroupName: old } }
  - id: resize
    gate: Give the new group the size of the old one?
    action: aws.call
    with:
      service: eks
      operation: UpdateNodegroupConfig
      params:
        clusterName: a
        nodegroupName: new
        scalingConfig: ${compact(steps.group.nodegroup.scalingConfig, [])}
    undo: { none: The size stays. }
  - action: aws.call
    with:
      service: eks
      operation: DescribeNodegroup
      params: { clusterName: a, nodegroupName: new }
      waiter: NodegroupActive
  - id: update
    gate: Update CoreDNS?
    action: aws.eks.update-addon
    with: { cluster: a, addon: coredns, from: v1, version: v2 }
