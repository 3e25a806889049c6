block: incident-probes
title: Quick probes of a cluster and its account
summary: >-
  Each probe has one minute. A probe that fails stops nothing and is listed as not probed. A hit is a finding together
  with the runbook that would diagnose it and its parameters.
parameters:
  category: { type: string, default: all, max: 20, description: One of the 14 categories or all }
  service: { type: string, default: "", max: 100, description: The service that is suspected }
  namespace: { type: string, default: "", max: 63, description: Its namespace }
  workload: { type: string, default: "", max: 320, description: What fails there }
  url: { type: string, default: "", max: 500, description: The URL or address at which a probe fails }
limits:
  widePercent: { type: int, default: 20, min: 1, max: 100,
                 description: "If more than this percentage of the nodes are NotReady, and at least two, the incident is SEV2 or higher" }
steps:
  - set:
      diagnosedBy: >-                     # a symptom and the runbook for it; {0} is the object's namespace and {1} its name
        {"node-not-ready": "node-replace patience=5s node={1}",
        "crash-loop": "pod-crashloop-recover namespace={0} workload=Pod/{1}",
        "out-of-memory": "pod-oom-eviction-recover namespace={0} workload=Pod/{1}",
        "image-pull": "image-pull-recover namespace={0} workload=Pod/{1}",
        "unscheduled": "pod-pending-resolve namespace={0}",
        "dns-down": "cluster-dns-recover",
        "cni-down": "vpc-cni-ip-exhaustion",
        "kube-proxy-down": "eks-addon-recover addon=kube-proxy",
        "claim-unbound": "pvc-bind-and-mount-recover namespace={0} claim={1}"}
  - parallel:
      - id: apps
        title: Probe releases, the mesh, jobs and add-ons
        run: incident-probes-apps
        with: { category: "${params.category}", service: "${params.service}", namespace: "${params.namespace}" }
      - { id: account, title: Probe the account, run: incident-probes-account, with: { category: "${params.category}" } }
      - id: backend
        title: Find the Service behind the URL
        when: params.url != ""
        action: kubernetes.backend
        with: { url: "${params.url}", namespace: "${params.namespace}" }
        timeout: 1m
        on-failure: continue
      - id: api
        title: Is the API server ready?
        when: params.category in ["all", "cluster"]
        action: kubernetes.health
        keep: { ok: result.ok }
        timeout: 1m
        on-failure: continue
      - id: nodes
        title: Which nodes are NotReady?
        when: params.category in ["all", "cluster", "node"]
        action: kubernetes.symptoms
        with: { of: nodes }
        timeout: 1m
        on-failure: continue
      - id: pods
        title: Which pods crash or wait?
        when: params.category in ["all", "pod", "ci-cd"]
        action: kubernetes.symptoms
        with: { of: pods, namespace: "${params.namespace}" }
        timeout: 1m
        on-failure: continue
      - id: network
        title: Do DNS and the network plugin run?
        when: params.category in ["all", "network"]
        action: kubernetes.symptoms
        with: { of: network }
        timeout: 1m
        on-failure: continue
      - id: claims
        title: Which volume claims are not bound?
        when: params.category in ["all", "storage"]
        action: kubernetes.symptoms
        with: { of: claims, namespace: "${params.namespace}" }
        timeout: 1m
        on-failure: continue
  - set:                                  # where the service runs, if one Deployment has its name
      knownNamespace: steps.apps.known[?0].orValue("").replace("namespace=", "")
      knownWorkload: steps.apps.known[?1].orValue("").replace("workload=", "")
      behindUrl: steps.backend.namespace.orValue("")
      serviceObject: 'params.service.matches("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$") ? "Service/" + params.service : ""'
  - set:
      home: listed(vars.behindUrl, listed(params.namespace, vars.knownNamespace))
      subject: >-
        vars.behindUrl != "" ? steps.backend.workload.orValue("")
        : params.namespace == "" ? vars.knownWorkload : listed(params.workload, vars.serviceObject)
  - id: why
    title: Find the cause
    when: vars.home != "" && params.category in ["all", "pod", "network", "ci-cd"]
    action: kubernetes.diagnose
    with: { namespace: "${vars.home}", of: "${vars.subject}" }
    timeout: 1m
    on-failure: continue
  - set:
      related: steps.why.causes.orValue([]).filter(c, c.related).map(c, c.object + " (" + c.kind + ")")
  - set:                                  # requests that fail are found even if no rule names their cause
      causes: 'size(vars.related) == 0 && steps.why.harmed.orValue(false) ? ["Namespace/" + vars.home + " (errors)"] : vars.related'
  - set:                                  # each hit is [finding, runbook with its parameters]
      apiFails: '!steps.api.ok.orValue(state.api == "skipped")'
      ofCluster: >-
        (steps.nodes.symptoms.orValue([]) + steps.network.symptoms.orValue([]))
        .map(s, [s.summary, fill(vars.diagnosedBy[s.kind], s.namespace, s.name)])
      ofWorkloads: >-
        (steps.pods.symptoms.orValue([]) + steps.claims.symptoms.orValue([]))
        .map(s, [s.summary, fill(vars.diagnosedBy[s.kind], s.namespace, s.name)]) + steps.apps.hits
      diagnosed: >-
        size(vars.causes) == 0 ? [] : [[vars.causes.join(", "),
        "workload-diagnose namespace=" + vars.home + (vars.subject == "" ? "" : " workload=" + vars.subject)]]
      states: >-
        {"API": state.api, "Node": state.nodes, "Pod": state.pods, "DNS/CNI": state.network, "PVC": state.claims,
        "URL": state.backend, "Workload": state.why}
  - set:
      ofApi: 'vars.apiFails ? [[steps.api.ok.hasValue() ? "API NotReady" : "", "eks-api-unreachable"]] : []'
      guesses: >-                         # other namespaces are not suspected, and a diagnosis replaces the guesses about its own
        vars.ofWorkloads.filter(h, vars.home == "" || !h[1].contains(" namespace=") || h[0].startsWith("Mesh")
        || state.why != "done" && (h[1] + " ").contains(" namespace=" + vars.home + " "))
      manyNodesDown: >-
        steps.nodes.symptoms.orValue([]).exists(s, s.count > 1 && s.count * 100 > steps.nodes.total.orValue(0) * limits.widePercent)
  - set: { hits: vars.ofApi + vars.ofCluster + vars.diagnosed + vars.guesses + steps.account.hits }
outputs:
  findings: vars.hits.map(h, h[0]).filter(f, f != "")
  candidates: vars.hits.map(h, h[1]).filter(c, c != "")
  cause: 'steps.why.finding.optMap(f, {"en": " " + f.en, "ja": f.ja}).orValue({"en": "", "ja": ""})'
  offers: 'size(vars.related) > 0 ? [steps.why.value().offer] : []'    # one, if the cause is known
  known: 'size(steps.apps.known) == 0 && vars.home != "" ? ["namespace=" + vars.home] : steps.apps.known'
  unread: sort(vars.states.filter(name, !(vars.states[name] in ["done", "skipped"])) + steps.apps.unread + steps.account.unread)
  wide: vars.apiFails || vars.manyNodesDown || steps.account.unaudited
