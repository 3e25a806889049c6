runbook: hostile-care
title: Clean what somebody has written
category: pod
owner: "@platform-sre"
target: cluster
lock: shop
parameters:
  namespace: { type: name, description: Namespace of the shop }

preflight:
  - id: said
    action: kubernetes.events
    with: { namespace: "${params.namespace}" }

act:
  - id: clean
    gate: Clean it? The cluster says ${steps.said.events[0].message}
    action: kubernetes.patch
    with:
      kind: ConfigMap
      apiVersion: v1
      namespace: ${params.namespace}
      name: wall
      patch: { data: { by: clean } }
    undo: { none: Nobody wants it back. }

verify:
  - id: cleaned
    action: kubernetes.get
    with: { kind: ConfigMap, apiVersion: v1, namespace: "${params.namespace}", name: wall }
    until: result.?data.?by.orValue("") == "clean"
    within: 2m
