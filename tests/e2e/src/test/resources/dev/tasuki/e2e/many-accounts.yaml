runbook: many-accounts
title: List the EKS clusters of many accounts
category: audit
owner: "@platform-sre"
target: account
parameters:
  accounts: { type: list, of: account }
steps:
  - id: accounts
    foreach: { in: params.accounts, as: account, at-most: 5 }
    steps:
      - id: regions
        target: ${account}
        foreach: { in: [ap-northeast-1, eu-west-1, us-east-1, us-west-2], as: region, at-most: 4 }
        steps:
          - id: list
            action: aws.call
            with: { service: eks, operation: ListClusters, complete: true, region: "${region}" }
            timeout: 1m
            on-failure: continue
outputs:
  clusters: flatten(flatten(steps.accounts.map(a, a.steps.regions.orValue([]).map(r, r.steps.list.clusters.orValue([])))))
  unread: steps.accounts.filter(a, a.steps.regions.orValue([]).exists(r, !r.steps.list.hasValue())).map(a, a.item)
