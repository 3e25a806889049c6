runbook: opened-list-indexed
title: An index on an optional list
category: node
owner: "@platform-sre"
target: cluster
parameters:
  names: { type: list, of: string, optional: true }
steps:
  - assert: params.names.value()[0] == "a"
    message: This fails in the run.
  - assert: params.names.optMap(l, l[0]).hasValue()
    message: So does this.
  - assert: params.names.orValue([])[0] == "a" && params.names.value()[?0].hasValue()
    message: These work.
