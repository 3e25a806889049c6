runbook: rollout-abort-track
title: Track an aborted Rollout
category: ci-cd
owner: "@platform-sre"
summary: >-
  Started by argo-rollout-abort. Ends when the Rollout is no longer aborted, as after a revert in Git, or is gone. Until then it
  reminds the owner. It changes nothing.
target: cluster
max-duration: 365d
temporary: The Rollout ${params.namespace}/${params.rollout} is aborted and stays on its stable version
parameters:
  namespace: { type: name, description: Its namespace }
  rollout: { type: name, description: Name of the Rollout }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("The Rollout {0}/{1} is still aborted, and its template is the bad one. Revert or fix the release in Git.",
          params.namespace, params.rollout))
  inForce:
    title: Wait for the next release
    action: kubernetes.get
    with: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, namespace: "${params.namespace}", name: "${params.rollout}" }
    keep: { aborted: 'result.?status.?abort.orValue(false) == true' }
    until: "!result.aborted"
    status: the Rollout is still aborted
  ended:
    finish: { outcome: done, message: "${params.rollout} is no longer aborted." }
