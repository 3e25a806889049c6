block: url-diagnose
title: Diagnose the Service behind a URL
summary: Looks the URL up among the Services and routes of the cluster, and ends the run with the finding.
parameters:
  url: { type: string, max: 500, description: The URL or address }
  namespace: { type: string, default: "", max: 63, description: The namespace to diagnose if no Service is found }
steps:
  - id: backend
    title: Find the Service behind the URL
    action: kubernetes.backend
    with: { url: "${params.url}", namespace: "${params.namespace}" }
  - set:
      home: listed(steps.backend.namespace, params.namespace)
      way: >-
        translated(steps.backend.workload != ""
        ? fill("{0} leads to {1} in {2}.", params.url, steps.backend.workload, steps.backend.namespace)
        : steps.backend.namespace != "" ? fill("{0} leads to several Services in {1}.", params.url, steps.backend.namespace)
        : size(steps.backend.unread) == 0 ? fill("{0} could not be traced to a Service of this cluster.", params.url)
        : fill("{0} could not be traced to a Service; these kinds could not be listed: {1}.", params.url, steps.backend.unread.join(", ")))
  - id: nowhere
    when: vars.home == ""
    finish:
      outcome: handed-over
      message: ${vars.way.en} Nothing was diagnosed. If it is served here, give the alert the label "namespace".
  - id: cause
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${vars.home}", of: "${steps.backend.workload}" }
  - id: resources
    title: Ask CloudTrail and AWS Health about the resources on the path
    when: target.account != "" && size(steps.cause.aws) > 0
    action: aws.diagnose
    with: { resources: "${steps.cause.aws}" }
    timeout: 1m
    on-failure: continue
  - id: locks                             # finding a lock ends the run
    when: steps.cause.mayBeLock
    run: db-sessions-check
    with: { namespace: "${vars.home}", workload: "${steps.backend.workload}" }
  - id: found
    finish: { outcome: handed-over, finding: true, message: "${vars.way.en}", offer: "${steps.cause.offer}" }
