runbook: cluster-diagnose
title: Look into an alert about a node, a URL or the cluster
category: cluster
owner: "@platform-sre"
summary: >-
  For alerts that have no runbook of their own. Reads the API server's health, the conditions and events of the nodes, and the
  pods that fail or wait, and diagnoses the first of them. For one node it also asks CloudTrail and AWS Health about its instance.
  A workload that the alert names without its namespace is looked up and diagnosed, if only one namespace has it.
  For the alert of a probe, it diagnoses the Service behind the URL, which it never requests.
  It changes nothing, and proposes the runbook that fits. Finding no cause is not an all-clear.
symptoms: [an alert of node-exporter has no runbook, the scheduler or controller manager is reported down]
target: cluster
max-duration: 15m
parameters:
  node: { type: string, default: "", pattern: "[-a-z0-9.:]{0,253}", description: "Name, instance id or IP address; empty for the whole cluster" }
  workload: { type: string, default: "", pattern: "((Pod|Service|Deployment)/[-a-z0-9.]+)?",
              description: "A workload whose namespace is not known, such as Service/api" }
  url: { type: string, default: "", max: 500, description: "The URL or address at which a probe fails" }
  namespace: { type: string, default: "", pattern: "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?",
               description: The namespace to diagnose if no Service is found behind that URL }
triggers:
  - source: any
    when: alert.meaning == "failure" && alert.severity in ["critical", "high", "medium"] && has(alert.object.url)
    otherwise: true
    target: ${alert.object.cluster}
    with: { url: "${alert.object.url}", namespace: "${alert.object.?namespace}" }
  - source: any                           # a rule that sums by service or pod drops the namespace
    when: >-
      alert.meaning == "failure" && alert.severity in ["critical", "high", "medium"]
      && alert.object.kind in ["cluster", "unknown"] && alert.object.workload.matches("^(Pod|Service|Deployment)/[-a-z0-9.]+$")
    otherwise: true
    target: ${alert.object.cluster}
    with: { workload: "${alert.object.workload}" }
  - source: any                           # for a critical alert about the whole cluster, the triage probes it
    when: >-
      alert.meaning == "failure" && (alert.object.kind == "node" && alert.severity in ["critical", "high", "medium"]
      || alert.object.kind in ["cluster", "application", "certificate"] && alert.severity in ["high", "medium"])
    otherwise: true
    target: ${alert.object.cluster}
    with: { node: '${alert.object.node.matches("^[-a-z0-9.:]{0,253}$") ? alert.object.node : ""}' }

preflight:
  - id: probed                            # ends the run
    title: Diagnose what is behind the URL
    when: params.url != ""
    run: url-diagnose
    with: { url: "${params.url}", namespace: "${params.namespace}" }
  - { id: api, title: Is the API server ready?, action: kubernetes.health }
  - id: apiFails
    when: "!steps.api.ok"
    finish: { outcome: handed-over, next: eks-api-unreachable, message: 'The API server is not ready: ${listed(steps.api.failed, "it does not answer")}.' }
  - { id: located, when: params.workload != "", run: workload-namespaces, with: { workload: "${params.workload}" } }
  - set: { namespaces: "steps.located.namespaces.orValue([])" }
  - when: size(vars.namespaces) == 1
    steps:
      - id: ofWorkload
        title: Find out why ${params.workload} fails
        action: kubernetes.diagnose
        with: { namespace: "${vars.namespaces[0]}", of: "${params.workload}" }
      - id: database                      # finding a lock ends the run
        when: steps.ofWorkload.mayBeLock
        run: db-sessions-check
        with: { namespace: "${vars.namespaces[0]}", workload: "${params.workload}" }
      - id: workloadFound
        finish: { outcome: handed-over, finding: true, message: "${params.workload} is in ${vars.namespaces[0]}.",
                  offer: "${steps.ofWorkload.offer}" }
  - id: nodes
    title: Read the nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep:
      count: size(result.items)
      named: result.items.filter(n, params.node != "" && params.node in [n.name, n.instanceId] + n.addresses).map(n, [n.name, n.instanceId])
      down: chunks(result.items.filter(n, !n.ready && params.node in ["", n.name, n.instanceId] + n.addresses).map(n, n.name), [5])[?0].orValue([])
      faults: >-
        chunks(flatten(result.items.filter(n, params.node in ["", n.name, n.instanceId] + n.addresses).map(n,
        sort(n.conditions.filter(c, c.endsWith("Ready") ? n.conditions[c] != "True" : n.conditions[c] == "True"))
        .map(c, n.name + " " + c + "=" + n.conditions[c]))), [5])[?0].orValue([])
  - id: stranger
    when: params.node != "" && size(steps.nodes.named) == 0
    finish: { outcome: no-action, message: "${params.node} is not a node of ${target.name}, or it has been removed." }
  - set: { node: 'steps.nodes.named[?0][?0].orValue("")', instance: 'steps.nodes.named[?0][?1].orValue("")' }
  - id: pods
    title: Which pods fail or wait?
    action: kubernetes.list
    with: { kind: Pod, fields: 'status.phase!=Succeeded${vars.node == "" ? "" : ",spec.nodeName=" + vars.node}', limit: 5000 }
    keep:                                 # the diagnosis begins on the node that would be replaced, then with kube-system
      count: size(result.items)
      failing: size(result.items.filter(p, !p.ready))
      first: >-
        cel.bind(failing, result.items.filter(p, !p.ready && p.phase != "Failed"),
        (failing.filter(p, p.nodeName in chunks(steps.nodes.down, [1])[?0].orValue([])) + failing.filter(p, p.namespace == "kube-system") + failing)
        .map(p, [p.namespace, p.name])[?0].orValue([]))
  - id: events
    title: Read the warnings about nodes
    action: kubernetes.events
    with: { kind: Node, name: "${vars.node}", warnings: true }
    keep: { newest: 'chunks(distinct(result.events.map(e, e.reason)), [5])[?0].orValue([])' }
  - id: why
    title: Find out why the first of those pods fails
    when: size(steps.pods.first) > 0
    action: kubernetes.diagnose
    with: { namespace: "${steps.pods.first[0]}", of: "Pod/${steps.pods.first[1]}" }
    on-failure: continue
  - id: aws
    title: Ask CloudTrail and AWS Health about the instance
    when: target.account != "" && vars.instance != ""
    action: aws.diagnose
    with: { resources: [{ type: instance, id: "${vars.instance}", usedBy: "Node/${vars.node}" }] }
    timeout: 1m
    on-failure: continue

decide:
  - set:
      workload: >-
        params.workload == "" ? [] : [translated(size(vars.namespaces) == 0 ? fill("No namespace has {0}.", params.workload)
        : fill("{0} was not diagnosed: {1} namespaces have one.", params.workload, size(vars.namespaces)))]
      nodes: >-
        translated(size(steps.nodes.faults) > 0 ? fill("Conditions: {0}.", steps.nodes.faults.join(", "))
        : vars.node != "" ? fill("{0} is Ready and reports no fault.", vars.node) : fill("No node of {0} reports a fault.", steps.nodes.count))
      events: >-
        translated(size(steps.events.newest) > 0 ? fill("Warnings of the last hour: {0}.", steps.events.newest.join(", "))
        : "There was no warning about a node in the last hour.")
      pods: 'translated(fill("Pods that are not Ready: {0} of {1}.", steps.pods.failing, steps.pods.count))'
  - set:
      seen: >-
        {"en": (vars.workload.map(w, w.en) + [vars.nodes.en, vars.events.en, vars.pods.en]).join(" "),
        "ja": (vars.workload.map(w, w.ja) + [vars.nodes.ja, vars.events.ja, vars.pods.ja]).join("")}
  - id: nodeDown
    when: size(steps.nodes.down) > 0
    finish:
      outcome: handed-over
      fix: Replace the node ${steps.nodes.down[0]}
      finding: { object: "Node/${steps.nodes.down[0]}", cause: "The node ${steps.nodes.down[0]} is not Ready.", evidence: ["${vars.seen.en}"] }
      next: node-replace
      with: { node: "${steps.nodes.down[0]}" }
  - id: nodeFaulty
    when: vars.node != "" && size(steps.nodes.faults) > 0
    finish:
      outcome: handed-over
      fix: Retire the node ${vars.node}
      finding: { object: "Node/${vars.node}", cause: "The node ${vars.node} reports a fault.", evidence: ["${vars.seen.en}"] }
      next: node-retire
      with: { node: "${vars.node}" }
  - id: podFails
    when: steps.why.causes.orValue([]).exists(c, c.related)
    finish: { outcome: handed-over, finding: true, message: "${vars.seen.en}", offer: "${steps.why.value().offer}" }
  - id: nodeQuiet
    when: vars.node != ""
    finish: { outcome: handed-over, next: node-retire, with: { node: "${vars.node}" }, finding: true,
              message: "${vars.seen.en} Kubernetes does not see what the alert reports. If it goes on, retire the node." }
  - id: quiet
    finish: { outcome: handed-over, finding: true, message: "${vars.seen.en} No cause was found, which is not an all-clear." }
