guard: workload-fails
title: The workload still has pods that fail
parameters:
  namespace: { type: string, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  quiet: { type: duration, default: 10m, description: A restart within this time counts as a failure }
  evictions: { type: bool, default: false, description: Evicted pods count too }
steps:
  - id: latest
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - id: fails                             # between two crashes a pod can be Ready
    assert: >-
      steps.latest.failing > 0 || steps.latest.lastRestart + params.quiet > now
      || params.evictions && steps.latest.evicted > 0
    message: No pod of ${steps.latest.workload} fails any more.
