runbook: suspect-care
title: Look after a suspect shop
category: security
owner: "@platform-sre"
target: cluster
lock: shop
parameters:
  node: { type: name, description: A node of the shop }

act:
  - id: care
    title: Look after the shop
    gate: Look after the suspect shop, with ${params.node}?
    steps:
      - id: taint
        action: kubernetes.taint-node
        with: { node: "${params.node}", key: example.com/suspect, effect: NoSchedule }
      - id: apart
        action: kubernetes.quarantine
        with: { namespace: suspect-shop, pods: [suspect-1, suspect-2], incident: INC-7 }
        undo:
          - id: back
            action: kubernetes.release-pods
            with: { namespace: suspect-shop, pods: [suspect-1, suspect-2], incident: INC-7 }
      - id: byHand
        action: argocd.pause-autosync
        with: { application: shop, namespace: suspect-shop }
        undo:
          - id: byItself
            action: argocd.resume-autosync
            with: { application: shop, namespace: suspect-shop }
      - id: still
        action: kubernetes.rollout
        with: { op: pause, kind: Deployment, namespace: suspect-shop, name: api }
        undo:
          - id: moving
            action: kubernetes.rollout
            with: { op: resume, kind: Deployment, namespace: suspect-shop, name: api }
      - id: sign
        action: kubernetes.patch
        with:
          kind: ConfigMap
          apiVersion: v1
          namespace: suspect-shop
          name: wall
          patch: { data: { sign: closed } }
        undo:
          - id: open
            action: kubernetes.patch
            with:
              kind: ConfigMap
              apiVersion: v1
              namespace: suspect-shop
              name: wall
              patch: { data: { sign: open } }
      - id: ended
        action: kubernetes.prune-pods
        with: { namespace: suspect-shop, olderThan: 0s }
      - id: refuse
        action: kubernetes.csr-decide
        with: { request: suspect, decision: deny, signer: example.com/shop, requester: admin }
      - id: look
        action: kubernetes.debug
        with: { image: tools, namespace: suspect-shop, pod: suspect-1, container: main }
      - id: collect
        action: kubernetes.run-job
        with: { image: tools, namespace: suspect-shop, args: [collect] }
        undo: { none: It only collects. }
      - id: renew
        action: certmanager.renew
        with: { certificate: shop, namespace: suspect-shop }

verify:
  - id: closed
    action: kubernetes.get
    with: { kind: ConfigMap, apiVersion: v1, namespace: suspect-shop, name: wall }
    until: result.?data.?sign.orValue("") == "closed"
    within: 2m
  - assert: params.node == "nowhere"
    message: "The shop is as suspect as before; collected: ${steps.collect.succeeded}."
