guard: workload-has-cause
title: The diagnosis still finds a cause
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Kind and name of what fails; empty for the whole namespace }
steps:
  - id: latest
    title: Diagnose again
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep:                                 # a pod that is only starting does not show yet that the cause is gone
      found: result.causes.exists(c, c.related) || result.available < result.desired
      partial: result.unread.exists(u, u.why in ['slow', 'failed'])
  - id: found
    assert: steps.latest.found || steps.latest.partial
    message: The diagnosis no longer finds a cause in ${params.namespace}. Check that the alert resolves.
