runbook: shared-blocks
title: Uses the common blocks and guards of the library
category: node
owner: "@platform-sre"
target: cluster
steps:
  - { id: around, run: preflight }
  - { id: aws, run: recent-changes }
  - id: tell
    gate: Tell them?
    guards: [nodes-mostly-ready, no-production-fire: { except: [Ours] }]
    run: say-and-page
    with: { text: Look., pager: sre }
outputs:
  around: steps.around.awsIssues + steps.around.alerts
  latest: steps.aws.latest
