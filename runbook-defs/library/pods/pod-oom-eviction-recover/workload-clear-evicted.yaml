block: workload-clear-evicted
title: Delete evicted pods, and end the run
summary: If the node is still under pressure, the run is handed over, and the pods are kept for inspection.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  selector: { type: string, min: 1, max: 1000, description: Selects its pods }
  node: { type: name, description: The node that evicted a pod }
  why: { type: string, description: The node's eviction message }
  steady: { type: duration, default: 10m, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - id: node                              # a list, since the node may be gone
    action: kubernetes.list
    with: { kind: Node, fields: "metadata.name=${params.node}" }
    keep:
      pressure: flatten(result.items.map(n, n.conditions.filter(c, c.endsWith("Pressure") && n.conditions[c] == "True")))
  - id: pressed
    when: size(steps.node.pressure) > 0
    finish:
      outcome: handed-over
      message: >-
        ${params.node} still has ${steps.node.pressure.join(", ")} and evicts pods of ${params.workload}: ${params.why}
        Check which pods use more than they request; free its disk, add a node, or replace it with node-retire.
      next: node-retire
      with: { node: "${params.node}" }
  - id: prune
    title: Delete the pods that have failed
    gate: The pressure on ${params.node} is over. Delete all pods of ${params.workload} that failed over 10 minutes ago, evicted or not?
    action: kubernetes.prune-pods         # by default those in phase Failed that ended 10 minutes ago or earlier
    with: { namespace: "${params.namespace}", selector: "${params.selector}" }
  - { id: healthy, run: workload-healthy, with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" } }
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" }
  - id: cleared
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        ${counted(steps.prune.count, 'ended pod is', 'ended pods are')} deleted, and the pods of ${params.workload} are healthy.
        ${steps.harm.summary.en}
