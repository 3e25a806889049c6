block: incident-look-around
title: Find all cleanup items of an incident
summary: >-
  Searches the cluster and its account. What leaves no trace there is taken from the record of the runs: a change whose
  finally step was not done, traffic that was moved, and limits that were tightened or widened.
steps:
  - { id: past, title: Read what its runs have changed, action: incident.get, with: { id: "${run.incident}" } }
  - set:
      runs: chunks([run.id] + steps.past.runs, [100])[0]
      stopgaps: >-                        # an action, or runbook:step
        ["mesh.shift", "aws.route53.shift", "hybrid-link-failover:replace", "hybrid-link-failover:cover",
        "eks-api-unreachable:admit", "cost-anomaly-contain:lower", "namespace-cost-cap:cap", "provider-failover:point"]
  - parallel:
      - id: cluster
        run: incident-leftovers
        with: { runs: "${vars.runs}", since: "${steps.past.detected}", actions: "${steps.past.changedBy}" }
      - { id: account, run: incident-leftovers-account, with: { runs: "${vars.runs}", since: "${steps.past.detected}" } }
outputs:
  left: >-
    chunks(distinct(steps.cluster.left + steps.account.left + steps.past.standing.filter(c, c.cleanUpMissed
    || c.action in vars.stopgaps || c.runbook + ":" + c.step.substring(c.step.lastIndexOf("/") + 1) in vars.stopgaps)
    .map(c, c.line)), [50])[?0].orValue([])
  looked: steps.cluster.looked + steps.account.looked
  unread: steps.cluster.unread + steps.account.unread
