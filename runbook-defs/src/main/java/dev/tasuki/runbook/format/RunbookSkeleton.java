package dev.tasuki.runbook.format;

/** How a new runbook begins: a file that reads, asks, makes one change and verifies it. */
public final class RunbookSkeleton {
  private RunbookSkeleton() {}

  /**
   * The text of a runbook.
   *
   * @param id kebab-case
   */
  public static String runbook(String id) {
    return """
    runbook: %s
    title: Restart a Deployment
    summary: >-
      Say when somebody runs this, and what it does.
    target: cluster
    lock: deployment/${params.namespace}/${params.name}
    parameters:
      namespace: { type: name, description: Where the Deployment is }
      name: { type: name, description: The Deployment }
    steps:
      - id: before
        title: Read the Deployment
        kubernetes.get: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
      - when: steps.before.replicas == 0
        finish: { outcome: no-action, message: "${params.name} has no pods to restart." }
      - id: restart
        title: Restart its pods
        gate: Restart ${params.name} in ${params.namespace}?
        kubernetes.rollout: { op: restart, kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
        undo: { none: The new pods are like the old ones. }
      - id: healthy
        title: Wait until the new pods stay Ready
        kubernetes.rollout-status: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
        until: result.done
        stable: 15s
        within: 10m
    """
        .formatted(id);
  }
}
