guard: namespace-costs-more
title: The namespace still costs more than usual
parameters:
  namespace: { type: string, description: Its name; empty for any }
  before: { type: duration, description: How long ago the cost was normal }
  rise: { type: int, description: The rise in daily cost that counts }
steps:
  - { id: latest, run: namespace-costs, with: { namespace: "${params.namespace}", before: "${params.before}" } }
  - { id: still, assert: steps.latest.most >= params.rise, message: The cost is back to normal. }
