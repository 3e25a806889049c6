guard: cost-unexplained
title: The cost anomaly is not marked as expected
parameters:
  anomaly: { type: string, description: Its id; empty for any }
  payer: { type: string, description: The account that has the cost monitor }
steps:
  - { id: cost, run: cost-anomaly, with: { anomaly: "${params.anomaly}", payer: "${params.payer}" } }
  - assert: size(steps.cost.found) > 0
    message: Someone has marked the anomaly as expected in Cost Explorer.
