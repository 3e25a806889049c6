runbook: unmeasured
title: End without a measurement
category: node
owner: "@platform-sre"
target: cluster
steps:
  - finish: { outcome: done, message: Nobody has looked., verified: false }
