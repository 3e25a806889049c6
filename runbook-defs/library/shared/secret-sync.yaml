block: secret-sync
title: Have External Secrets fetch the new value after approval
parameters:
  namespace: { type: name, description: Its namespace }
  secret: { type: name, description: The Secret that an ExternalSecret writes }
steps:
  - { id: stale, action: kubernetes.secret, with: { namespace: "${params.namespace}", name: "${params.secret}" } }
  - id: refresh
    title: Sync ${steps.stale.externalSecret}
    gate: >-
      Have the ExternalSecret ${steps.stale.externalSecret} write ${params.namespace}/${params.secret} now? Pods that mount it see the new
      value within a minute or two; the others keep the old one until they are restarted.
    steps:
      - id: stable
        title: Sync ${steps.stale.externalSecret}
        when: steps.stale.apiVersion != "external-secrets.io/v1beta1"
        action: kubernetes.patch
        with: { apiVersion: external-secrets.io/v1, kind: ExternalSecret, namespace: "${params.namespace}",
                name: "${steps.stale.externalSecret}", patch: { metadata: { annotations: { force-sync: "${string(run.started)}" } } } }
        undo: { none: The old value is never restored. }
      - id: beta
        title: Sync ${steps.stale.externalSecret}
        when: steps.stale.apiVersion == "external-secrets.io/v1beta1"
        action: kubernetes.patch
        with: { apiVersion: external-secrets.io/v1beta1, kind: ExternalSecret, namespace: "${params.namespace}",
                name: "${steps.stale.externalSecret}", patch: { metadata: { annotations: { force-sync: "${string(run.started)}" } } } }
        undo: { none: The old value is never restored. }
  - id: synced
    title: External Secrets has synced it
    action: kubernetes.secret
    with: { namespace: "${params.namespace}", name: "${params.secret}" }
    until: result.problem == "" && result.synced != steps.stale.synced
    status: '${result.problem == "" ? "External Secrets reports no problem" : "the sync fails, see the events of the ExternalSecret: " + result.problem}'
    every: 5s
    within: 5m
