runbook: place-told
title: Says what it belongs to
category: node
owner: "@sre"
target: cluster
steps:
  - set: { here: run.incident }
outputs:
  incident: vars.here
  drill: run.drill
