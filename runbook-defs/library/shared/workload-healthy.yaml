block: workload-healthy
title: Wait until a workload is healthy
summary: Holds the run if this takes 15 minutes longer than the required healthy period.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  steady: { type: duration, default: 10m, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - id: ready
    title: All pods of ${params.workload} are Ready, and none restarts
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep: { done: result.done, available: result.available, failing: result.failing, lastRestart: result.lastRestart }
    until: result.done && result.available > 0 && result.failing == 0 && result.lastRestart + duration("1m") < now
    every: '${params.steady < duration("1m") ? duration("5s") : duration("20s")}'
    stable: ${params.steady}
    within: ${params.steady + duration("15m")}
