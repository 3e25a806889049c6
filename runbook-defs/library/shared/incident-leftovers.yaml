block: incident-leftovers
title: What an incident has left behind
summary: >-
  Looks for silences and cordons of its runs, for pods in quarantine, and for access entries of EKS that were made since
  it began, by whomever.
parameters:
  runs: { type: list, of: string, max: 100, description: The ids of its runs }
  since: { type: timestamp, description: When it began }
  quarantined: { type: bool, description: One of its runs has put pods in quarantine }
steps:
  - on-failure: continue                  # what cannot be looked for is named, and the incident goes by its record
    parallel:
      - id: silences
        title: Which silences still last?
        action: alertmanager.silences
        with: { runs: "${params.runs}" }
        keep: { left: 'result.silences.map(s, "Alertmanager silence " + s.id + " (" + s.run + ")")' }
        timeout: 1m
      - id: nodes
        title: Which nodes are still cordoned?
        action: kubernetes.list
        with: { kind: Node, limit: 5000 }
        keep: { cordoned: 'result.items.filter(n, n.unschedulable && n.cordonedBy != "").map(n, [n.name, n.cordonedBy.split(" ")[0]])' }
        timeout: 1m
      - id: pods
        title: Which pods are still in quarantine?
        when: params.quarantined
        action: kubernetes.list
        with: { kind: Pod, selector: tasuki.dev/quarantine }
        keep: { left: 'result.items.map(p, "Pod " + p.namespace + "/" + p.name + " quarantine")' }
        timeout: 1m
      - id: entries
        title: Who has access to the cluster?
        when: target.eks != ""
        action: aws.call
        with: { service: eks, operation: ListAccessEntries, params: { clusterName: "${target.eks}" } }
        keep: { arns: result.accessEntries }
        timeout: 1m
  - id: access
    foreach: { in: "steps.entries.arns.orValue([])", as: arn, at-most: 5, max: 500 }
    steps:
      - id: entry
        title: Since when has ${arn} access?
        action: aws.call
        with: { service: eks, operation: DescribeAccessEntry, params: { clusterName: "${target.eks}", principalArn: "${arn}" } }
        keep: { created: result.accessEntry.createdAt, kind: result.accessEntry.type }
        timeout: 1m
        on-failure: continue
  - set:
      states: >-
        {"alertmanager.silence": state.silences, "kubernetes.cordon": state.nodes, "kubernetes.quarantine": state.pods,
        "eks:CreateAccessEntry": steps.access.all(a, a.steps.entry.created.hasValue()) ? state.entries : "failed"}
outputs:
  left: >-
    chunks(steps.silences.left.orValue([]) + steps.pods.left.orValue([])
    + steps.nodes.cordoned.orValue([]).filter(n, params.runs.exists(r, (n[1] + ":").startsWith(r + ":"))).map(n, "Node " + n[0] + " cordon")
    + steps.access.filter(a, a.steps.entry.kind.orValue("") == "STANDARD" && a.steps.entry.created.orValue(params.since) > params.since)
    .map(a, "EKS access entry " + a.item), [50])[?0].orValue([])
  looked: sort(vars.states.filter(what, vars.states[what] == "done"))
  unread: sort(vars.states.filter(what, !(vars.states[what] in ["done", "skipped"])))
