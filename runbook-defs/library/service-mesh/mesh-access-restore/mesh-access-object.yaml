block: mesh-access-object
title: Read one AuthorizationPolicy or Gateway of Istio
parameters:
  namespace: { type: name, description: Its namespace }
  object: { type: string, description: Its kind and name }
steps:                                    # one for each kind, since permissions depend on it
  - set: { name: 'params.object.split("/")[1]' }
  - id: policy
    when: params.object.startsWith("AuthorizationPolicy/")
    action: kubernetes.list
    with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}", fields: "metadata.name=${vars.name}" }
  - id: gateway
    when: params.object.startsWith("Gateway/")
    action: kubernetes.list
    with: { apiVersion: networking.istio.io/v1beta1, kind: Gateway, namespace: "${params.namespace}", fields: "metadata.name=${vars.name}" }
  - set: { it: "(steps.policy.items.orValue([]) + steps.gateway.items.orValue([]))[?0].orValue({})" }
  - set: { notes: "vars.it.?metadata.?annotations.orValue({})" }
outputs:
  exists: size(vars.it) > 0
  spec: vars.it.?spec.orValue({})
  gitOps: >-
    [vars.it.?metadata.?labels.orValue({}), vars.notes].exists(m, m.exists(key,
    string(key).matches("^argocd.argoproj.io/(instance|tracking-id)$|toolkit.fluxcd.io/name$")))
