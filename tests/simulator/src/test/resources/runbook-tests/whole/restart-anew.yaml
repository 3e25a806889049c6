runbook: restart-anew
title: A sample
category: pod
owner: "@sre"
target: cluster
lock: api
steps:
  - id: group
    gate: Restart the API?
    steps:
      - id: restart
        action: kubernetes.rollout
        with: { kind: Deployment, namespace: shop, name: api, op: restart }
        undo: { none: New pods do the same work. }
      - id: after
        action: kubernetes.get
        with: { kind: Deployment, namespace: shop, name: api }
        until: result.readyReplicas >= result.replicas
        give-up:
          when: result.readyReplicas == 0
          message: "no pod of ${result.replicas} came up"
        retry-from: restart
        within: 10m
