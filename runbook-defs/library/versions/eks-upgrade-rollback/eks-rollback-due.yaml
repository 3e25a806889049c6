guard: eks-rollback-due
title: The control plane is still one version ahead
parameters:
  version: { type: string, description: The version to go back to }
steps:
  - id: present
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    keep: { minor: 'int(result.cluster.version.split(".")[1])' }
  - id: ahead
    assert: steps.present.minor == int(params.version.split(".")[1]) + 1
    message: The control plane of ${target.name} is now at 1.${steps.present.minor}.
