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

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("The pods of {0} are still capped. Once the cause is fixed: kubectl delete resourcequota tasuki-cost-cap -n {0}.",
          params.namespace))
  inForce:
    title: Wait until the quota is deleted
    action: kubernetes.list
    with: { apiVersion: v1, kind: ResourceQuota, namespace: "${params.namespace}", fields: metadata.name=tasuki-cost-cap }
    keep: { quotas: size(result.items) }
    until: result.quotas == 0
    status: the quota still exists
    on-failure: hold
  read: omit                              # here "not found" does not show that the measure has ended
  ended:
    finish: { outcome: done, message: "${params.namespace} no longer has the quota tasuki-cost-cap." }
