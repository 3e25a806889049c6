block: k8s-audit-state
title: Read which logs EKS keeps, and where Falco runs
parameters:
  logs: { type: list, of: string, description: The logs that must be on }
  namespace: { type: name, description: Namespace of Falco }
  falco: { type: name, description: Its DaemonSet }
steps:
  - id: cluster
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    keep: { off: "params.logs.filter(t, !result.cluster.logging.clusterLogging.exists(l, l.enabled && t in l.types))" }
  - id: falco
    action: kubernetes.list
    with: { kind: DaemonSet, namespace: "${params.namespace}", fields: "metadata.name=${params.falco}" }
    keep:
      wanted: sum(result.items.map(d, d.replicas))
      ready: sum(result.items.map(d, d.readyReplicas))
outputs:
  off: steps.cluster.off
  wanted: steps.falco.wanted
  ready: steps.falco.ready
  broken: size(steps.cluster.off) > 0 || steps.falco.ready < steps.falco.wanted
