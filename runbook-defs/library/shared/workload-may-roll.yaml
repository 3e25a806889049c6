guard: workload-may-roll
title: Nobody else has deployed, and a rollout keeps enough pods
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  revision: { type: int, description: The revision that the run has diagnosed }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
steps:
  - id: current
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - id: same
    assert: steps.current.release.revision == params.revision
    message: Someone has deployed revision ${steps.current.release.revision} meanwhile. Diagnose again.
  - id: rolls
    assert: steps.current.rolls
    message: ${params.workload} is paused or has the strategy OnDelete, so a change would replace no pod.
  - id: enough                            # Kubernetes applies disruption budgets to evictions, not to rollouts
    assert: params.downtime || steps.current.kept >= min([steps.current.available, steps.current.needed])
    message: >-
      A rollout would leave ${counted(steps.current.kept, "available pod")}, and ${counted(steps.current.needed, "is", "are")} needed.
      Scale up and retry, or start again with downtime=true where the runbook has it.
