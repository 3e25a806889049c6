runbook: namespace-cost-cap
title: Find and cap a namespace with runaway cost
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Reads Kubecost or OpenCost metrics from Prometheus, and lists the namespaces that cost more than they did a day ago. After
  approval, it gives the namespace that you specify a ResourceQuota for ${limits.headroomPercent} % more pods than it has, so that it stops
  growing. The quota stays until someone deletes it. It stops no pods. Lowering replicas or requests, and the cost of
  volumes and traffic, need manual work. For instances outside a cluster, use cost-anomaly-contain.
symptoms: [Kubecost or OpenCost shows a namespace over budget, cluster cost jumps, a team's pods multiply]
target: cluster
max-duration: 30m
lock: capacity/${params.namespace}
premise:                                  # checked again after approval; if false, the run ends
  - namespace-costs-more: { namespace: "${params.namespace}", before: "${params.before}", rise: "${params.rise}" }
parameters:
  namespace: { type: string, default: "", pattern: "([a-z0-9][-a-z0-9]{0,62})?", description: The namespace to cap; empty only reports on all }
  before: { type: duration, default: 1d, min: 1h, max: 30d, description: How long ago the cost was normal; must be within Prometheus's retention }
  rise: { type: int, default: 10, min: 1, max: 10000000, description: "The rise in daily cost that counts, in Kubecost's currency" }
limits:
  headroomPercent: { type: int, default: 25, min: 10, max: 100, description: How many more pods than now the cap allows in percent }
triggers:
  - source: alertmanager
    when: alert.name in ["OpenCostAnomalyDetected", "OpenCostMonthlyBudgetExceeded"]
    target: ${alert.object.cluster}
    start: propose

preflight:
  - { id: costs, run: namespace-costs, with: { namespace: "${params.namespace}", before: "${params.before}" } }

decide:
  - id: unmeasured
    when: "!steps.costs.measured"
    finish:
      outcome: handed-over
      message: Prometheus has no costs for this. Check the namespace's name, and whether it scrapes Kubecost with honor_labels.
  - id: well
    when: steps.costs.most < params.rise
    finish:
      outcome: no-action
      message: No cost of pods has risen by ${params.rise} a day. Check idle nodes, volumes and traffic in Kubecost.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Cap the pods of a namespace
      finding:
        object: ${target.name}
        cause: 'Daily cost has risen: ${steps.costs.rises.join(", ")}.'
        evidence:
          - A namespace without earlier data counts in full.
        advice: >-
          It would cap the pods of the "namespace" that you give. Check whether the demand is real, a loop, or a miner
          (compromised-workload-quarantine).
  - id: chosen
    assert: params.namespace != ""
    message: 'Nothing was changed. Give one as "namespace": ${steps.costs.rises.join(", ")}.'

protect:
  - id: pods
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", limit: 5000 }
    keep: { count: 'size(result.items.filter(p, !(p.phase in ["Succeeded", "Failed"])))' }
    evidence: The pods before the cap
  - id: earlier
    action: kubernetes.list
    with: { apiVersion: v1, kind: ResourceQuota, namespace: "${params.namespace}", fields: metadata.name=tasuki-cost-cap }
    keep: { count: size(result.items) }
  - id: once
    assert: steps.earlier.count == 0
    message: ${params.namespace} has the quota tasuki-cost-cap already. Check the requests of its pods.
  - set: { most: steps.pods.count + (steps.pods.count * limits.headroomPercent + 99) / 100 }

act:
  - id: cap
    title: Cap ${params.namespace} at ${counted(vars.most, "pod")}
    gate: >-
      Cap ${params.namespace} at ${counted(vars.most, "pod")}? It has ${steps.pods.count}, and its daily cost is ${int(steps.costs.most)}
      more than before. Additional pods are refused, also those that real demand or a release needs.
    action: kubernetes.apply
    with: { kind: ResourceQuota, namespace: "${params.namespace}", name: tasuki-cost-cap,
            manifest: { spec: { hard: { pods: "${string(vars.most)}" } } } }
    undo:
      - id: lift
        title: Delete the quota
        when: steps.cap.hasValue()
        action: kubernetes.delete
        with: { kind: ResourceQuota, namespace: "${params.namespace}", name: tasuki-cost-cap, uid: "${steps.cap.uid.value()}" }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute"
    run: namespace-cap-track
    wait: false
    with: { namespace: "${params.namespace}" }
    on-failure: continue

verify:
  - id: enforced
    title: Kubernetes enforces the quota
    action: kubernetes.get
    with: { apiVersion: v1, kind: ResourceQuota, namespace: "${params.namespace}", name: tasuki-cost-cap }
    keep: { counts: result.?status.?used.?pods.hasValue() }
    until: result.counts
    status: '${result.counts ? "the quota counts pods" : "the quota controller has not counted the pods yet"}'
    every: 5s
    within: 5m
  - id: capped
    finish:
      outcome: done
      message: >-
        ${params.namespace} cannot grow beyond ${counted(vars.most, "pod")}, and costs as much as before the run. Have its team fix the
        cause, then delete the ResourceQuota tasuki-cost-cap.
