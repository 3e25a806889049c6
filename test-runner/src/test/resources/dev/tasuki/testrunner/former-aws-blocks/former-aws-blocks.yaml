runbook: former-aws-blocks
title: A team's runbook that runs blocks which no shipped runbook runs any more
category: test
owner: "@platform-sre"
target: account
steps:
  - { id: db, run: db-state, with: { database: orders, isCluster: true, heir: b } }
  - { id: audit, run: audit-state, with: { trail: main, recorder: default, bucket: "", baseline: false } }
  - { id: drift, run: network-drift, with: { resource: rtb-1, goodAt: "${run.started}", only: "" } }
  - id: all
    gate: Change all of them?
    lock: all
    steps:
      - { id: failover, run: db-promote,
          with: { database: "${steps.db.name}", isCluster: true, writer: "${steps.db.writer}", heir: "${steps.db.heir}", steady: 5s } }
      - { id: trail, run: trail-repair, with: { trail: main, faults: "${steps.audit.faults}", bucket: "" } }
      - { id: config, run: recorder-repair, with: { recorder: "${steps.audit.recorder}", faults: "${steps.audit.faults}", bucket: logs } }
      - { id: units, run: table-set-units, with: { table: orders, index: "", from: [1, 1], to: [1, 2] } }
      - { id: raised, action: aws.metric, with: { namespace: AWS/DynamoDB, metric: ProvisionedWriteCapacityUnits },
          until: result.found, within: 5m }
  - { id: limit, run: lambda-limit-raise, with: { name: invoices, limit: timeout, from: 30, to: 60 }, lock: function }
  - { id: calm, action: aws.metric, with: { namespace: AWS/Lambda, metric: Errors }, until: result.found, within: 5m }
outputs:
  lag: steps.db.lagInWords["ja"]
  risks: steps.db.risks
  faults: steps.audit.inWords.en
  lost: steps.drift.lostInWords.ja
