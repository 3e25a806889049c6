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
    keep:                                 # "… exceeded quota: NAME, requested: …, used: …, limited: pods=2,limits.cpu=4"
      scheduler: >-
        result.events.filter(e, e.reason == "FailedScheduling" && e.about.split("/")[?1].orValue("") in steps.pods.waiting)
        .map(e, e.message.split(" preemption:")[0])[?0].orValue("")
      quota: >-
        result.events.filter(e, e.message.matches("exceeded quota: .*limited: "))
        .map(e, e.message.split("exceeded quota: ")[1])[?0].orValue("")
  - id: quota
    when: steps.events.quota != ""
    action: kubernetes.list
    with: { apiVersion: v1, kind: ResourceQuota, namespace: "${params.namespace}",
            fields: 'metadata.name=${steps.events.quota.split(",")[0]}' }
    keep:                                 # only limits that nobody has changed since the event
      full: >-
        steps.events.quota.split("limited: ")[1].split(",").map(l, l.split("=")).filter(l, size(l) == 2
        && result.items.exists(q, q.spec.hard[?l[0]].orValue("") == l[1])).map(l, {"resource": l[0], "limit": l[1]})
  - id: scalers
    action: kubernetes.list
    with: { kind: HorizontalPodAutoscaler, namespace: "${params.namespace}" }
    keep: { full: "result.items.filter(h, h.limited && h.currentReplicas >= h.maxReplicas && h.maxReplicas > h.minReplicas)" }
outputs:
  pods: steps.pods.count
  waiting: size(steps.pods.waiting)
  scheduler: steps.events.scheduler
  quota: steps.events.quota.split(",")[0]
  limits: steps.quota.full.orValue([])
  scalers: steps.scalers.full
  short: size(steps.pods.waiting) + size(steps.quota.full.orValue([])) + size(steps.scalers.full) > 0
