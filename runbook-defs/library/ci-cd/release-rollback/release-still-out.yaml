guard: release-still-out
title: The release has not been rolled back, and has not recovered
parameters:
  namespace: { type: string, description: Its namespace; may be empty for an Application }
  workload: { type: string, description: Its kind and name }
  toRevision: { type: int, description: The revision to go back to; 0 for the release before }
  onlyIfStuck: { type: bool, description: Do nothing if the rollout has completed }
steps:
  - id: latest
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}", toRevision: "${params.toRevision}" }
  - id: latestRelease
    assert: "!(steps.latest.release.at > run.started && steps.latest.done && steps.latest.failing == 0)"
    message: A later release of ${steps.latest.workload} has rolled out.
  - id: out                               # a release by Argo CD need not change the template
    assert: steps.latest.release.previous > 0 || steps.latest.managedBy.tool == "argocd"
    message: ${steps.latest.workload} has been rolled back already.
  - id: stuck
    assert: "!params.onlyIfStuck || !steps.latest.done"
    message: ${steps.latest.workload} has rolled out after all.
