runbook: looks
title: A sample
category: node
owner: "@sre"
target: cluster
preflight:
  - id: each
    foreach: { in: '["shop", "pay"]', as: space }
    steps:
      - id: net
        action: kubernetes.netcheck
        with: { image: tools, namespace: "${space}", targets: ["tcp://db:5432"] }
decide:
  - parallel:
      - id: refresh
        action: aws.call
        with: { service: eks, operation: StartInsightsRefresh, params: { clusterName: "${target.eks}" } }
      - id: names
        action: kubernetes.netcheck
        with: { image: tools, namespace: shop, targets: ["dns://db"] }
verify:
  - id: again
    when: target.environment == "production"
    action: kubernetes.netcheck
    with: { image: tools, namespace: shop, targets: ["tls://api.shop.svc:443"] }
