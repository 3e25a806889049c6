block: mtls-state
title: Read which mode of mTLS Istio asks for in a namespace, and which rules contradict it
parameters:
  namespace: { type: name, description: The namespace of the servers }
  root: { type: name, description: Istio's root namespace }
steps:
  - on-failure: continue                  # Linkerd has neither kind
    steps:
      - id: policies
        action: kubernetes.list
        with: { apiVersion: security.istio.io/v1, kind: PeerAuthentication }
        keep:                             # those for a whole namespace: name and mode
          own: >-
            result.items.filter(p, p.metadata.namespace == params.namespace && !p.?spec.?selector.hasValue())
            .map(p, [string(p.metadata.name), string(p.?spec.?mtls.?mode.orValue("UNSET"))])
          meshStrict: >-
            result.items.exists(p, p.metadata.namespace == params.root && !p.?spec.?selector.hasValue()
            && p.?spec.?mtls.?mode.orValue("") == "STRICT")
      - id: rules
        action: kubernetes.list
        with: { apiVersion: networking.istio.io/v1, kind: DestinationRule, namespace: "${params.namespace}" }
        keep:                             # only for its own Services: a host outside may want plain text
          plain: >-
            result.items.filter(r, r.?spec.?trafficPolicy.?tls.?mode.orValue("") == "DISABLE"
            && string(r.spec.host).matches("^[-a-z0-9]+$|[.]" + params.namespace + "[.]svc[.]")).map(r, string(r.metadata.name))
  - set: { own: '(steps.policies.own.orValue([]) + [["", "UNSET"]])[0]' }
  - set: { strict: 'vars.own[1] == "STRICT" || vars.own[1] == "UNSET" && steps.policies.meshStrict.orValue(false)' }
outputs:
  policy: vars.own[0]
  mode: vars.own[1]
  strict: vars.strict
  conflicts: steps.rules.plain.orValue([]).filter(r, vars.strict)
