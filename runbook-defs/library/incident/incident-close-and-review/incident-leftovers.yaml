block: incident-leftovers
title: Find an incident's cleanup items in the cluster
summary: >-
  Searches for silences and cordons made by the incident's runs, pods in quarantine, nodes out of service, paused Argo CD
  syncs, and EKS access entries that anyone created since it began.
parameters:
  runs: { type: list, of: string, max: 100, description: The ids of its runs }
  since: { type: timestamp, description: When it began }
  actions: { type: list, of: string, max: 100, description: The actions with which its runs made changes }
steps:
  - on-failure: continue                  # what cannot be checked is listed, and the incident goes by its record
    parallel:
      - id: silences
        title: Which silences are still active?
        action: alertmanager.silences
        with: { runs: "${params.runs}" }
        keep: { left: 'result.silences.map(s, "Alertmanager silence " + s.id + " (" + s.run + ")")' }
        timeout: 1m
      - id: nodes
        title: Which nodes are still cordoned or out of service?
        action: kubernetes.list
        with: { kind: Node, limit: 5000 }
        keep:
          cordoned: >-                    # cordonedBy begins with the id of a run, or of a child of it
            result.items.filter(n, n.unschedulable && params.runs.exists(r, (n.cordonedBy.split(" ")[0] + ":").startsWith(r + ":")))
            .map(n, "Node " + n.name + " cordon")
          tainted: >-
            result.items.filter(n, "kubernetes.taint-node" in params.actions
            && n.taints.exists(t, t.startsWith("node.kubernetes.io/out-of-service"))).map(n, "Node " + n.name + " out-of-service")
        timeout: 1m
      - id: pods
        title: Which pods are still in quarantine?
        when: '"kubernetes.quarantine" in params.actions'
        action: kubernetes.list
        with: { kind: Pod, selector: tasuki.dev/quarantine }
        keep: { left: 'result.items.map(p, "Pod " + p.namespace + "/" + p.name + " quarantine")' }
        timeout: 1m
      - id: syncs
        title: Which syncs of Argo CD are still paused?
        when: '"argocd.pause-autosync" in params.actions'
        action: kubernetes.list
        with: { kind: Application, apiVersion: argoproj.io/v1alpha1, limit: 5000 }
        keep:
          left: >-
            result.items.filter(a, "tasuki.dev/autosync-paused-by" in a.?metadata.?annotations.orValue({}))
            .map(a, "Argo CD " + string(a.?metadata.?name.orValue("")) + " autosync paused")
        timeout: 1m
      - id: entries
        title: Who has access to the cluster?
        when: target.eks != ""
        action: aws.call
        with: { service: eks, operation: ListAccessEntries, limit: 500, complete: true, params: { clusterName: "${target.eks}" } }
        keep: { arns: result.accessEntries }
        timeout: 1m
  - id: access
    title: Who got access during the incident?
    foreach: { in: "steps.entries.arns.orValue([])", as: arn, at-most: 5, max: 500 }
    steps:
      - id: entry
        title: Since when has ${arn} had access?
        action: aws.call
        with: { service: eks, operation: DescribeAccessEntry, params: { clusterName: "${target.eks}", principalArn: "${arn}" } }
        keep: { created: result.accessEntry.createdAt, kind: result.accessEntry.type }
        timeout: 1m
        on-failure: continue
  - set:
      newAccess: >-
        steps.access.filter(a, a.steps.entry.kind.orValue("") == "STANDARD" && a.steps.entry.created.orValue(params.since) > params.since)
        .map(a, "EKS access entry " + a.item)
      accessState: 'steps.access.all(a, a.steps.entry.created.hasValue()) ? state.entries : "failed"'
  - set:
      states: >-                          # by the action that leaves such an item: how the search for it ended
        {"alertmanager.silence": state.silences, "kubernetes.cordon": state.nodes, "kubernetes.quarantine": state.pods,
        "argocd.pause-autosync": state.syncs, "eks:CreateAccessEntry": vars.accessState}
outputs:
  left: >-
    take(steps.silences.left.orValue([]) + steps.pods.left.orValue([]) + steps.syncs.left.orValue([])
    + steps.nodes.tainted.orValue([]) + steps.nodes.cordoned.orValue([]) + vars.newAccess, 50)
  looked: sort(vars.states.filter(what, vars.states[what] == "done"))
  unread: sort(vars.states.filter(what, !(vars.states[what] in ["done", "skipped"])))
