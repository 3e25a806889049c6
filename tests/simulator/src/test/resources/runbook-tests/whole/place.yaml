runbook: place
title: Says where a run is, and what it belongs to
category: node
owner: "@sre"
target: cluster
steps:
  - id: told
    run: place-told
  - assert: run.drill && !run.incident.startsWith("INC-0")
    message: "${run.incident} is no drill."
outputs:
  account: target.id
  cluster: target.eks
  region: target.region
  incident: run.incident
  child: steps.told.incident
  drill: steps.told.drill
