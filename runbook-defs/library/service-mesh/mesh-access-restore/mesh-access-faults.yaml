block: mesh-access-faults
title: Find Istio configuration that blocks requests to a namespace
summary: The faults of Gateways are those that Kiali shows as KIA0302 and KIA1102.
parameters:
  namespace: { type: name, description: The namespace of the servers }
  recent: { type: duration, description: A policy that was written within this time is suspected }
steps:
  - id: policies
    action: kubernetes.list
    with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}" }
    keep:
      names: result.items.map(p, string(p.metadata.name))
      recent: >-
        result.items.map(p, p.metadata).filter(m, timestamp(string(m.lastEdit.time)) > run.started - params.recent)
        .map(m, string(m.name) + " (" + (m.lastEdit.manager == "" ? "" : string(m.lastEdit.manager) + ", ") + string(m.lastEdit.time) + ")")
  - id: gateways
    action: kubernetes.list
    with: { apiVersion: networking.istio.io/v1beta1, kind: Gateway, limit: 2000 }
    keep:
      all: >-                             # of each its name and its selector
        result.items.map(g, [string(g.metadata.namespace) + "/" + string(g.metadata.name),
        g.?spec.?selector.orValue({}).map(k, string(k) + "=" + string(g.spec.selector[k])).join(",")])
  - id: routes
    action: kubernetes.list
    with: { apiVersion: networking.istio.io/v1beta1, kind: VirtualService, namespace: "${params.namespace}" }
    keep:                                 # a Gateway is NAME, NAMESPACE/NAME, or NAME.NAMESPACE and more
      gateways: >-
        distinct(flatten(result.items.map(v, v.?spec.?gateways.orValue([]).map(g, string(g)))).filter(g, g != "mesh").map(g,
        g.startsWith("./") ? params.namespace + g.substring(1) : g.contains("/") ? g
        : g.contains(".") ? g.split(".")[1] + "/" + g.split(".")[0] : params.namespace + "/" + g))
  - id: each
    foreach: { in: "steps.gateways.all.filter(g, g[0] in steps.routes.gateways && g[1] != '')", as: gateway }
    steps:
      - id: proxies
        action: kubernetes.list
        with: { kind: Pod, selector: "${gateway[1]}" }
        keep: { ready: "result.items.exists(p, p.ready)" }
outputs:
  policies: steps.policies.names
  recent: steps.policies.recent
  missing: steps.routes.gateways.filter(g, !steps.gateways.all.exists(u, u[0] == g))
  unserved: steps.each.filter(g, !g.steps.proxies.ready.orValue(false)).map(g, g.item[0])
