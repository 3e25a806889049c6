runbook: restart-deployment
title: Restart a Deployment
category: workload
owner: "@platform-sre"
target: cluster
lock: deployment/${params.namespace}/${params.name}
premise:
  - deployment-runs: { namespace: "${params.namespace}", name: "${params.name}" }
parameters:
  namespace: { type: name, description: Its namespace }
  name: { type: name, description: Name of the Deployment }
triggers:
  - source: alertmanager
    when: alert.labels.alertname == "KubeDeploymentReplicasMismatch"
    target: ${alert.labels.cluster}
    with: { namespace: "${alert.labels.namespace}", name: "${alert.labels.deployment}" }
    start: execute
steps:
  - id: before
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
    evidence: The Deployment before the restart
  - id: restart
    gate: Restart ${params.name} in ${params.namespace}?
    action: kubernetes.restart            # keeps the serving pods until a fresh one has stayed Ready for "trial"
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}", trial: 30s }
    undo: { none: The new pods are like the old ones. }
  - id: ready
    action: kubernetes.rollout-status
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
    until: result.done
    within: 10m
