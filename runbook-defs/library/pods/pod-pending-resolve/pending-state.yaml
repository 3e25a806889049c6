block: pending-state
title: Find which pods of a namespace are waiting, and why
parameters:
  namespace: { type: name, description: The namespace to check }
steps:
  - id: pods
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", limit: 5000 }
    keep:
      count: size(result.items.filter(p, !(p.phase in ["Succeeded", "Failed"])))
      waiting: result.items.filter(p, p.phase == "Pending" && p.nodeName == "").map(p, p.name)
  - id: events
    action: kubernetes.events
    with: { namespace: "${params.namespace}", warnings: true, since: 20m }
    keep:
      scheduler: >-
        result.events.filter(e, e.reason == "FailedScheduling" && e.about.split("/")[?1].orValue("") in steps.pods.waiting)
        .map(e, e.message.split(" preemption:")[0])[?0].orValue("")
  - id: diagnosis
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}" }
    keep:
      quota: result.causes.filter(c, size(c.limits) > 0).map(c, c.object.split("/")[1])[?0].orValue("")
      limits: result.causes.filter(c, size(c.limits) > 0).map(c, c.limits)[?0].orValue([])
      partial: >-
        result.moreCauses > 0
        || result.unread.exists(u, u.why in ["slow", "failed"] || u.what.matches("/(Deployment|ReplicaSet|ResourceQuota)$"))
  - id: scalers
    action: kubernetes.list
    with: { kind: HorizontalPodAutoscaler, namespace: "${params.namespace}" }
    keep: { full: "result.items.filter(h, h.limited && h.currentReplicas >= h.maxReplicas && h.maxReplicas > h.minReplicas)" }
outputs:
  pods: steps.pods.count
  waiting: size(steps.pods.waiting)
  scheduler: steps.events.scheduler
  quota: steps.diagnosis.quota
  limits: 'steps.diagnosis.limits.map(l, {"resource": l.resource, "limit": l.limit})'
  scalers: steps.scalers.full
  short: size(steps.pods.waiting) + size(steps.diagnosis.limits) + size(steps.scalers.full) > 0 || steps.diagnosis.partial
