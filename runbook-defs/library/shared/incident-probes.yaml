block: incident-probes
title: Quick probes of a cluster and its databases
summary: Each has a minute. One that fails stops nothing, and is named as not probed.
parameters:
  category: { type: string, default: all, max: 20, description: "all, cluster, node, pod, network, storage or database" }
steps:
  - on-failure: continue
    parallel:
      - id: api
        title: Is the API server ready?
        when: params.category in ["all", "cluster"]
        action: kubernetes.health
        keep: { ok: result.ok }
        timeout: 1m
      - id: nodes
        title: Which nodes are NotReady?
        when: params.category in ["all", "cluster", "node"]
        action: kubernetes.list
        with: { kind: Node, limit: 5000 }
        keep:
          all: size(result.items)
          ill: size(result.items.filter(n, !n.ready))
          first: result.items.filter(n, !n.ready).map(n, n.name)[?0].orValue("")
        timeout: 1m
      - id: pods
        title: Which pods crash or wait?
        when: params.category in ["all", "pod"]
        action: kubernetes.list
        with: { kind: Pod, fields: status.phase!=Succeeded, limit: 5000 }
        keep:
          pending: size(result.items.filter(p, p.phase == "Pending"))
          crashing: size(result.items.filter(p, p.waiting == "CrashLoopBackOff"))
          first: result.items.filter(p, p.waiting == "CrashLoopBackOff").map(p, p.namespace + "/" + p.name)[?0].orValue("")
        timeout: 1m
      - id: network
        title: Do DNS and the network plugin run?
        when: params.category in ["all", "network"]
        action: kubernetes.list
        with: { kind: Pod, namespace: kube-system, selector: "k8s-app in (kube-dns,aws-node,kube-proxy)", limit: 5000 }
        keep: { ill: "size(result.items.filter(p, !p.ready))" }
        timeout: 1m
      - id: claims
        title: Which volume claims are not bound?
        when: params.category in ["all", "storage"]
        action: kubernetes.list
        with: { kind: PersistentVolumeClaim, limit: 5000 }
        keep: { ill: "size(result.items.filter(c, !c.ready))" }
        timeout: 1m
      - id: databases
        title: Which databases are not available?
        when: params.category in ["all", "database"]
        action: aws.call
        with: { service: rds, operation: DescribeDBInstances }
        keep:
          ill: >-
            chunks(result.dbInstances.filter(d, !(d.dbInstanceStatus in ["available", "backing-up", "stopped"]))
            .map(d, "RDS " + d.dbInstanceIdentifier + " " + d.dbInstanceStatus), [3])[?0].orValue([])
        timeout: 1m
  - set:
      apiFails: '!steps.api.ok.orValue(state.api == "skipped")'
      states: >-
        {"API": state.api, "Node": state.nodes, "Pod": state.pods, "DNS/CNI": state.network, "PVC": state.claims, "RDS": state.databases}
outputs:
  findings: >-
    [steps.api.ok.orValue(true) ? "" : "API NotReady",
    steps.nodes.ill.orValue(0) == 0 ? "" : "Node NotReady " + string(steps.nodes.ill.orValue(0)) + "/"
    + string(steps.nodes.all.orValue(0)) + " (" + steps.nodes.first.orValue("") + ")",
    steps.pods.crashing.orValue(0) == 0 ? "" : "Pod CrashLoopBackOff " + string(steps.pods.crashing.orValue(0))
    + " (" + steps.pods.first.orValue("") + ")",
    steps.pods.pending.orValue(0) == 0 ? "" : "Pod Pending " + string(steps.pods.pending.orValue(0)),
    steps.network.ill.orValue(0) == 0 ? "" : "DNS/CNI NotReady " + string(steps.network.ill.orValue(0)),
    steps.claims.ill.orValue(0) == 0 ? "" : "PVC Pending " + string(steps.claims.ill.orValue(0))].filter(f, f != "")
    + steps.databases.ill.orValue([])
  unread: sort(vars.states.filter(name, !(vars.states[name] in ["done", "skipped"])))
  wide: vars.apiFails || steps.nodes.ill.orValue(0) > 1 && steps.nodes.ill.orValue(0) * 5 > steps.nodes.all.orValue(0)
  apiFails: vars.apiFails
  node: steps.nodes.first.orValue("")
  pod: steps.pods.first.orValue("")       # NAMESPACE/NAME
