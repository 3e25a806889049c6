block: pending-add-nodes
title: Add nodes to a managed node group, up to its maximum, after approval
parameters:
  nodegroup: { type: string, description: Its name }
  percent: { type: int, description: How much to grow it }
steps:
  - id: group
    action: aws.call
    with: { service: eks, operation: DescribeNodegroup,
            params: { clusterName: "${target.eks}", nodegroupName: "${params.nodegroup}" } }
    keep: { sizes: result.nodegroup.scalingConfig, issues: "result.nodegroup.health.issues.map(i, i.code)" }
  - set: { has: steps.group.sizes.desiredSize }
  - set: { wanted: "min([steps.group.sizes.maxSize, max([vars.has + 1, vars.has * (100 + params.percent) / 100])])" }
  - id: room
    assert: vars.wanted > vars.has && size(steps.group.issues) == 0
    message: >-
      ${params.nodegroup} has ${vars.has} of at most ${counted(steps.group.sizes.maxSize, "node")}, and these issues:
      ${listed(steps.group.issues, "none")}. Use asg-scale-recover.
  - id: grow
    title: Add nodes to ${params.nodegroup}
    gate: Grow ${params.nodegroup} from ${vars.has} to ${counted(vars.wanted, "node")}? They cost money until someone removes them.
    lock: nodes
    action: aws.call
    with:
      service: eks
      operation: UpdateNodegroupConfig
      params:
        clusterName: ${target.eks}
        nodegroupName: ${params.nodegroup}
        scalingConfig:
          { minSize: "${steps.group.sizes.minSize}", maxSize: "${steps.group.sizes.maxSize}", desiredSize: "${vars.wanted}" }
    undo: { none: Shrinking a group terminates pods regardless of their disruption budgets. }
  - { id: grown, run: eks-update, with: { update: "${steps.grow.update.id}", nodegroup: "${params.nodegroup}" } }
