runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
lock: nodes
steps:
  - id: all
    gate: Update the cluster?
    steps:
      - id: plane
        action: aws.call
        with: { service: eks, operation: UpdateClusterVersion, params: { name: prod-a, version: "1.31" } }
        undo: { none: It cannot be taken back. }
      - steps:
          - action: aws.call
            with: { service: eks, operation: DescribeUpdate, params: { name: prod-a, updateId: "${steps.plane.update.id}" } }
            until: result.update.status == "Successful"
            give-up: { when: result.update.status == "Failed", message: EKS gave up. }
            within: 1h
      - id: groups
        foreach: { in: '["web", "batch"]', as: group }
        steps:
          - id: renew
            action: aws.call
            with: { service: eks, operation: UpdateNodegroupVersion, params: { clusterName: prod-a, nodegroupName: "${group}" } }
            undo: { none: New nodes stay. }
          - action: aws.call
            with: { service: eks, operation: DescribeUpdate, params: { name: prod-a, updateId: "${steps.renew.update.id}" } }
            until: result.update.status == "Successful"
            give-up: result.update.status == "Cancelled"
            within: 1h
      - id: aside
        action: kubernetes.cordon
        with: { node: n1 }
      - action: kubernetes.get
        with: { kind: Node, name: n1 }
        until: result.unschedulable
        give-up: result.uid != steps.aside.uid
        within: 1m
