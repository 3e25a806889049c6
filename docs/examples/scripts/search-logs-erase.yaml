runbook: search-logs-erase
title: Erase one pod's logs from OpenSearch
category: security
owner: "@platform-sre"
target: account
lock: search-logs
parameters:
  index: { type: string, pattern: "logs-[0-9.]+", description: The index of one day }
  pod: { type: name, description: The pod that logged personal data }
steps:
  - set:
      search: '{"query": {"term": {"pod": params.pod}}}'
  - id: before
    evidence: The number of entries before they were erased
    action: http.request
    with: { system: logs, method: POST, path: "/{index}/_count", params: { index: "${params.index}" }, body: "${vars.search}" }
  - id: erase
    gate: Erase ${steps.before.body.count} entries of ${params.pod}?
    action: http.request
    with:
      system: logs
      method: POST
      path: /{index}/_delete_by_query
      params: { index: "${params.index}" }
      query: { wait_for_completion: "false" }
      body: ${vars.search}
    undo: { none: The entries must not come back. }
  - id: after
    action: http.request
    with: { system: logs, method: POST, path: "/{index}/_count", params: { index: "${params.index}" }, body: "${vars.search}" }
    until: result.body.count == 0 && result.body._shards.failed == 0
    within: 30m
