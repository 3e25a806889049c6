block: incident-look-around
title: Find all cleanup items of an incident
summary: >-
  Searches the cluster and its account. What leaves no trace there is taken from the record of the runs: a change whose
  finally step was not done, traffic that was moved, and limits that were tightened or widened.
steps:
  - { id: past, title: Read what its runs have changed, action: incident.get, with: { id: "${run.incident}" } }
  - set:
      runs: take([run.id] + steps.past.runs, 100)
      stopgapActions: '["mesh.shift", "aws.route53.shift"]'
      stopgapSteps: >-                    # runbook:step
        ["hybrid-link-failover:replace", "hybrid-link-failover:cover", "eks-api-unreachable:admit",
        "cost-anomaly-contain:lower", "namespace-cost-cap:cap", "provider-failover:point"]
  - parallel:
      - id: cluster
        title: Search the cluster
        run: incident-leftovers
        with: { runs: "${vars.runs}", since: "${steps.past.detected}", actions: "${steps.past.changedBy}" }
      - id: account
        title: Search the account
        run: incident-leftovers-account
        with: { runs: "${vars.runs}", since: "${steps.past.detected}" }
  - set:
      recorded: >-
        steps.past.standing.filter(c, c.cleanUpMissed || c.action in vars.stopgapActions
        || c.runbook + ":" + c.step.substring(c.step.lastIndexOf("/") + 1) in vars.stopgapSteps).map(c, c.line)
outputs:
  left: take(distinct(steps.cluster.left + steps.account.left + vars.recorded), 50)
  looked: steps.cluster.looked + steps.account.looked
  unread: steps.cluster.unread + steps.account.unread
