runbook: namespace-cap-track
title: Track the temporary cap of a namespace
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Started by namespace-cost-cap. Ends when the ResourceQuota tasuki-cost-cap is gone. Until then it reminds the owner. It
  changes nothing.
target: cluster
max-duration: 365d
temporary: The pods of ${params.namespace} are capped by the quota tasuki-cost-cap
parameters:
  namespace: { type: string, max: 63, description: The namespace that is capped }

steps:
  - set:
      how: >-
        translated(fill("The pods of {0} are still capped. Once the cause is fixed: kubectl delete resourcequota tasuki-cost-cap -n {0}.",
        params.namespace))
  - parallel:
      - steps:
          - { id: first, title: Wait before the first check, wait: 15m }
          - id: inForce
            title: Wait until the quota is deleted
            action: kubernetes.list
            with: { apiVersion: v1, kind: ResourceQuota, namespace: "${params.namespace}", fields: metadata.name=tasuki-cost-cap }
            keep: { quotas: size(result.items) }
            until: result.quotas == 0
            status: the quota still exists
            every: 15m
            within: 180d
          - id: ended
            finish: { outcome: done, message: "${params.namespace} no longer has the quota tasuki-cost-cap." }
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
