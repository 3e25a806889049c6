block: harm-is-gone
title: Check that the harm is gone
summary: >-
  Measures what started the run: the alert's expression, else the error rate or latency, else a new diagnosis. If the harm
  remains, the change stays and the run is handed over. If it cannot be measured, the caller ends as "changed, not verified".
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Kind and name of what failed; empty for the whole namespace }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: "Under 1m, it waits for one minute instead of 15" }
  ignore: { type: list, of: string, default: [], max: 3,
            description: "The measures that say nothing about this harm, of alert, errors, latency and diagnosis" }
steps:
  - id: measure
    title: Compare the harm before and after the change
    when: run.mode == "execute"
    action: kubernetes.recovery
    with:                                 # whoever executes what an alert has proposed is offered its name as the reason
      { namespace: "${params.namespace}", of: "${params.workload}", since: "${run.started}",
        alert: '${!("alert" in params.ignore) && run.reason.matches("^[-_.:A-Za-z0-9]{1,200}$") ? run.reason : ""}' }
    until: result.gone && !(result.by in params.ignore)
    give-up:                              # while any measure shows harm, one that counts may still follow
      when: result.by in params.ignore && !result.remains
      message: Nothing that can be measured shows this harm.
    status: ${result.summary.en}
    every: ${unlessBrief(params.steady, "30s")}
    stable: ${unlessBrief(params.steady, "1m")}
    within: ${unlessBrief(params.steady, "15m", "1m")}
    on-timeout: continue
    on-failure: continue
  - set:
      summary: >-
        translated(run.mode != "execute" ? "The harm is measured only after a real change."
        : steps.measure.optMap(m, m.by in params.ignore && !m.remains).orValue(true)
        ? "The harm could not be measured. Check it yourself." : steps.measure.summary.value().en)
  - id: remains
    when: steps.measure.remains.orValue(false) && !(steps.measure.by.orValue("") in params.ignore)
    finish: { outcome: handed-over, message: "The change did not remove the harm, and stays in place. ${vars.summary.en}" }
outputs:
  gone: state.measure == "done"           # a last good answer that has not lasted is not enough
  summary: vars.summary
