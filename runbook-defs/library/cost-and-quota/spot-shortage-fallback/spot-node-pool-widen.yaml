block: spot-node-pool-widen
title: Allow On-Demand in a Karpenter NodePool after approval, and end the run
parameters:
  name: { type: name, description: Of the NodePool }
steps:
  - id: before
    action: kubernetes.get
    with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${params.name}" }
    evidence: The NodePool before its change
    keep:
      requirements: result.?spec.?template.?spec.?requirements.orValue([])
      cpu: string(result.?spec.?limits.?cpu.orValue(""))
  - set:
      others: steps.before.requirements.filter(r, r.key != "karpenter.sh/capacity-type")
      types: flatten(steps.before.requirements.filter(r, r.key == "karpenter.sh/capacity-type" && r.operator == "In").map(r, r.values))
  - when: '!("spot" in vars.types) || "on-demand" in vars.types'
    finish:
      outcome: no-action
      message: ${params.name} is not restricted to Spot. Check its limits, and pods that select Spot themselves.
  - id: control
    action: kubernetes.controllers
    with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${params.name}", field: /spec/template/spec/requirements }
  - id: controlled
    when: steps.control.reverts
    finish: { outcome: handed-over, message: "${params.name} may launch only Spot. ${steps.control.where.en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Allow On-Demand in ${params.name}
      finding:
        object: NodePool/${params.name}
        cause: ${params.name} may launch only Spot.
        advice: >-
          It would allow On-Demand too, within its limit of CPUs (${listed(steps.before.cpu, "none")}). Check whether pods are
          Pending, and Karpenter's log.
  - id: allow
    title: Allow On-Demand
    gate: >-
      Let ${params.name} launch On-Demand where it gets no Spot? Its limit of CPUs: ${listed(steps.before.cpu, "none")}.
      On-Demand often costs three times as much.
    lock: node-pool/${params.name}
    action: kubernetes.patch
    with:
      apiVersion: karpenter.sh/v1
      kind: NodePool
      name: ${params.name}
      patch:
        spec:
          template:
            spec:
              requirements: >-
                ${vars.others + [{"key": "karpenter.sh/capacity-type", "operator": "In", "values": vars.types + ["on-demand"]}]}
    undo:
      - id: forbid
        title: Allow only Spot again, so that Karpenter replaces the other nodes
        action: kubernetes.patch
        with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${params.name}",
                patch: { spec: { template: { spec: { requirements: "${steps.before.requirements}" } } } } }
  - id: taken
    title: The NodePool is Ready with its new settings
    action: kubernetes.get
    with: { apiVersion: karpenter.sh/v1, kind: NodePool, name: "${params.name}" }
    keep:
      ready: >-
        result.?status.?conditions.orValue([]).exists(c, c.type == "Ready" && c.status == "True"
        && c.?observedGeneration.orValue(0) == result.?metadata.?generation.orValue(0))
    until: result.ready
    status: '${result.ready ? "the NodePool is Ready" : "Karpenter has not reported the changed NodePool as Ready"}'
    within: 5m
  - finish:
      outcome: done
      message: ${params.name} may launch On-Demand. No launch was verified. Commit that to Git, and check that Pending pods get nodes.
