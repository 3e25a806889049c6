runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: policy
    action: kubernetes.get
    with: { kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, namespace: shop, name: api }
  - assert: size(steps.policy.metadata.?managedFields.orValue([])) < 2
    message: ${steps.policy.metadata.lastEdit.manager} has edited it.
