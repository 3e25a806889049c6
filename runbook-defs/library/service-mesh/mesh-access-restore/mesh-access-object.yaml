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
  - id: control
    when: size(vars.it) > 0
    action: kubernetes.controllers
    with: { apiVersion: '${params.object.startsWith("Gateway/") ? "networking.istio.io/v1beta1" : "security.istio.io/v1"}',
            kind: '${params.object.split("/")[0]}', namespace: "${params.namespace}", name: "${vars.name}", field: /spec }
outputs:
  exists: size(vars.it) > 0
  spec: vars.it.?spec.orValue({})
  gitOps: steps.control.reverts.orValue(false)
  where: steps.control.where
