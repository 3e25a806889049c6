runbook: shop-care
title: Care for a shop
category: pod
owner: "@platform-sre"
target: cluster
lock: shop
parameters:
  namespace: { type: name, description: Namespace of the shop }

act:
  - id: care
    title: Change the shop in ${params.namespace}
    gate: Change the shop in ${params.namespace}?
    steps:
      - id: note
        action: kubernetes.apply
        with:
          kind: ConfigMap
          apiVersion: v1
          namespace: ${params.namespace}
          name: care
          manifest: { data: { by: tasuki } }
        undo:
          - id: forget
            action: kubernetes.delete
            with:
              kind: ConfigMap
              apiVersion: v1
              namespace: ${params.namespace}
              name: care
              uid: ${steps.note.uid.orValue("none")}
      - id: more
        action: kubernetes.scale
        with:
          kind: Deployment
          namespace: ${params.namespace}
          name: api
          replicas: 4
          atLeast: 1
          atMost: 5
        undo:
          - id: fewer
            action: kubernetes.scale
            with:
              kind: Deployment
              namespace: ${params.namespace}
              name: api
              replicas: ${steps.more.previous.orValue(2)}
              atLeast: 1
              atMost: 5
      - id: memory
        action: kubernetes.set-resources
        with:
          kind: Deployment
          namespace: ${params.namespace}
          name: api
          container: main
          memoryLimit: 512Mi
        undo:
          - id: less
            action: kubernetes.set-resources
            with:
              kind: Deployment
              namespace: ${params.namespace}
              name: api
              container: main
              memoryLimit: ${steps.memory.memoryLimitBefore.orValue("none")}
      - id: restart
        action: kubernetes.rollout
        with: { op: restart, kind: Deployment, namespace: "${params.namespace}", name: api }
        undo: { none: Pods were replaced by equal ones. }

verify:
  - id: settled
    action: kubernetes.rollout-status
    with: { kind: Deployment, namespace: "${params.namespace}", name: api }
    until: result.done && result.desired == 4
    within: 2m
  - assert: params.namespace == "nowhere"
    message: The shop is not better for it.
