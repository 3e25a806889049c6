block: metric-stays-low
title: Wait until a metric stays low
summary: If Prometheus gives no value at the first query, nothing is waited for. Once it has, missing data does not count as low.
parameters:
  query: { type: text, max: 4000, description: PromQL that gives one value }
  below: { type: number, description: The value that it must stay under }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay there }
steps:
  - { id: first, action: prometheus.query, with: { query: "${params.query}" }, on-failure: continue, timeout: 1m }
  - id: low
    title: The metric stays under ${params.below}
    when: steps.first.found.orValue(false)
    action: prometheus.query
    with: { query: "${params.query}" }
    until: result.found && result.value < params.below
    status: '${result.found ? "the value is " + string(result.value) : "Prometheus has no value"}'
    every: ${unlessBrief(params.steady, "30s")}
    stable: ${params.steady}
    within: ${params.steady + duration("10m")}
    on-failure: continue                  # otherwise no run could start without Prometheus
  - { id: measured, assert: state.low != "failed", message: Prometheus stopped answering., on-failure: hold }
outputs:
  checked: state.low == "done"            # if false, the caller has to say so
