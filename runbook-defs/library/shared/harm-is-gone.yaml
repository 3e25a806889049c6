block: harm-is-gone
title: Check that the harm is gone
summary: >-
  Measures what started the run: the alert's expression, else the error rate or latency, else a new diagnosis. If the harm
  remains, the change stays and the run is handed over. If it cannot be measured, the caller ends as "changed, not verified".
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Kind and name of what failed; empty for the whole namespace }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: "Under 1m, it waits for one minute instead of 15" }
steps:
  - id: measure
    title: Compare the harm before and after the change
    when: run.mode == "execute"
    action: kubernetes.recovery
    with:                                 # whoever executes what an alert has proposed is offered its name as the reason
      { namespace: "${params.namespace}", of: "${params.workload}", since: "${run.started}",
        alert: '${run.reason.matches("^[-_.:A-Za-z0-9]{1,200}$") ? run.reason : ""}' }
    until: result.gone
    status: ${result.summary.en}
    every: '${params.steady < duration("1m") ? duration("5s") : duration("30s")}'
    stable: '${params.steady < duration("1m") ? duration("5s") : duration("1m")}'
    within: '${params.steady < duration("1m") ? duration("1m") : duration("15m")}'
    on-timeout: continue
    on-failure: continue
  - set:
      summary: >-
        translated(steps.measure.summary.optMap(s, s.en).orValue(run.mode == "execute"
        ? "The harm could not be measured. Check it yourself." : "The harm is measured only after a real change."))
  - id: remains
    when: steps.measure.remains.orValue(false)
    finish: { outcome: handed-over, message: "The change did not remove the harm, and stays in place. ${vars.summary.en}" }
outputs:
  gone: state.measure == "done"           # a last good answer that has not lasted is not enough
  summary: vars.summary
