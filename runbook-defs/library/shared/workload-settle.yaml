block: workload-settle
title: Wait for a rollout to complete
summary: >-
  A StatefulSet does not replace a pod that is not Ready, even once its template is right. Such pods are deleted, after
  a separate approval. Then it waits until the workload is healthy.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - id: seen
    title: Kubernetes has seen the change
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep: { observed: result.observed, blocking: result.blocking }
    until: result.observed
    status: The controller of ${params.workload} has not seen the change yet
    every: 5s
    within: 2m
  - id: unblock
    title: Delete the pods that block the rollout
    when: size(steps.seen.blocking) > 0
    gate:
      ask: ${params.workload} waits for broken pods of the old template. Delete them? None of them serves, and their claims stay.
      on-denied: continue
    foreach: { in: steps.seen.blocking, as: pod, max: 20 }   # one at a time; more than 20 fail the step
    steps:
      - id: delete
        title: Delete ${pod.name}
        action: kubernetes.delete
        with: { kind: Pod, namespace: "${params.namespace}", name: "${pod.name}", uid: "${pod.uid}" }
        undo: { none: The StatefulSet starts the pod again. }
  - id: healthy
    run: workload-healthy
    with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" }
