block: workload-healthy
title: Wait until a workload is healthy
summary: >-
  A restart or an eviction starts the healthy period again. Holds the run as soon as fresh pods keep crashing or being
  evicted, or if this takes 15 minutes longer than the healthy period.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  steady: { type: duration, default: 10m, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - set: { began: now }
  - id: ready
    title: All pods of ${params.workload} are Ready, and none restarts
    action: kubernetes.workload-health
    with: { namespace: "${params.namespace}", of: "${params.workload}", since: "${vars.began}" }
    until: result.done && result.available > 0 && result.failing == 0 && !result.evicted
    status: ${result.seen.en}
    give-up: { when: result.hopeless, message: "${params.workload} does not recover: ${result.seen.en}" }
    every: ${unlessBrief(params.steady, "20s")}
    stable: ${params.steady}
    within: ${params.steady + duration("15m")}
