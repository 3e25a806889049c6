block: policy-enforcement
title: Find out whether the cluster's network would enforce a quarantine
summary: >-
  Kubernetes accepts a NetworkPolicy even if nothing enforces it. The VPC CNI of EKS does so only with enableNetworkPolicy,
  and AWS supports that only for pods with an owner, which a pod loses with its labels.
steps:
  - on-failure: continue                  # what cannot be read is "not known"
    parallel:
      - id: agents
        title: Does a plugin run that enforces policies?
        action: kubernetes.list
        with: { kind: DaemonSet, limit: 5000 }
        keep:
          enforcing: >-
            result.items.filter(d, d.readyReplicas > 0
            && d.name in ["calico-node", "canal", "cilium", "antrea-agent", "kube-router", "kube-network-policies"]).map(d, d.name)
        timeout: 30s
      - id: vpcCni
        title: Does the VPC CNI enforce policies?
        action: kubernetes.get
        with: { apiVersion: apps/v1, kind: DaemonSet, namespace: kube-system, name: aws-node }
        keep:
          enabled: result.?spec.?template.?spec.?containers.orValue([]).exists(c, "--enable-network-policy=true" in c.?args.orValue([]))
        timeout: 30s
  - set:
      unknown: translated("NetworkPolicies are not known to be enforced in this cluster")
      switchedOff: translated("the VPC CNI enforces no NetworkPolicy, since enableNetworkPolicy is off")
      ownerless: translated("the policy is not known to be enforced, since the VPC CNI may ignore pods that lose their owner")
outputs:
  gap: >-                                 # empty if a plugin runs that is known to enforce policies
    size(steps.agents.enforcing.orValue([])) > 0 ? translated("")
    : !steps.vpcCni.hasValue() ? vars.unknown
    : steps.vpcCni.enabled.orValue(false) ? vars.ownerless : vars.switchedOff
