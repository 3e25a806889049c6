guard: eks-behind
title: The control plane or a node still has another version
parameters:
  version: { type: string, description: The Kubernetes version to reach }
steps:
  - id: cluster
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    keep: { version: result.cluster.version }
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { versions: 'distinct(result.items.map(n, "1." + string(n.kubeletMinor)))' }
  - assert: steps.cluster.version != params.version || steps.nodes.versions != [params.version]
    message: ${target.name} and all its nodes have ${params.version} already.
