block: mesh-access-put
title: Set an AuthorizationPolicy or Gateway to a saved spec after approval
parameters:
  namespace: { type: name, description: Its namespace }
  object: { type: string, description: Its kind and name }
  saved: { type: text, max: 8000, description: The spec as JSON }
steps:
  - { id: old, run: mesh-access-object, with: { namespace: "${params.namespace}", object: "${params.object}" } }
  - set: { name: 'params.object.split("/")[1]', spec: json(params.saved), gateway: params.object.startsWith("Gateway/") }
  - id: gitOps                            # the tool would revert the change
    when: steps.old.gitOps
    finish: { outcome: handed-over, message: "${steps.old.where.value().en}" }
  - id: ofThisKind
    assert: has(vars.spec.servers) == vars.gateway
    message: The saved spec is not that of ${params.object}. Give only what is under "spec".
  - set:                                  # an apply removes no key that someone else has written
      labels: '[steps.old.spec, vars.spec].map(s, (vars.gateway ? s.?selector : s.?selector.?matchLabels).orValue({}))'
  - set:
      extra: (steps.old.spec.filter(k, !(k in vars.spec)) + vars.labels[0].filter(k, !(k in vars.labels[1]))).map(k, string(k))
  - id: covers
    assert: size(vars.extra) == 0
    message: >-
      ${params.object} has ${vars.extra.join(", ")}, which the saved spec lacks. If that spec is really its own, write
      those keys out (such as "action": "ALLOW"), or use kubectl replace.
  - id: put
    gate: >-
      Set ${params.object} of ${params.namespace} to the saved spec? It decides who reaches these services. Approve only
      if the present state was not meant to keep someone out.
    steps:
      - id: setPolicy
        title: Set the AuthorizationPolicy to the saved spec
        when: params.object.startsWith("AuthorizationPolicy/")
        action: kubernetes.apply
        with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}",
                name: "${vars.name}", force: true, manifest: { spec: "${json(params.saved)}" } }
        undo:
          - id: policyBack
            title: Restore the previous spec of the AuthorizationPolicy
            when: steps.old.exists
            action: kubernetes.apply
            with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}",
                    name: "${vars.name}", manifest: { spec: "${steps.old.spec}" } }
          - id: policyOut
            title: Delete the restored AuthorizationPolicy
            when: "!steps.old.exists && steps.setPolicy.hasValue()"
            action: kubernetes.delete
            with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}",
                    name: "${vars.name}", uid: "${steps.setPolicy.uid.value()}" }
      - id: setGateway
        title: Set the Gateway to the saved spec
        when: params.object.startsWith("Gateway/")
        action: kubernetes.apply
        with: { apiVersion: networking.istio.io/v1beta1, kind: Gateway, namespace: "${params.namespace}",
                name: "${vars.name}", force: true, manifest: { spec: "${json(params.saved)}" } }
        undo:
          - id: gatewayBack
            title: Restore the previous spec of the Gateway
            when: steps.old.exists
            action: kubernetes.apply
            with: { apiVersion: networking.istio.io/v1beta1, kind: Gateway, namespace: "${params.namespace}",
                    name: "${vars.name}", manifest: { spec: "${steps.old.spec}" } }
          - id: gatewayOut
            title: Delete the restored Gateway
            when: "!steps.old.exists && steps.setGateway.hasValue()"
            action: kubernetes.delete
            with: { apiVersion: networking.istio.io/v1beta1, kind: Gateway, namespace: "${params.namespace}",
                    name: "${vars.name}", uid: "${steps.setGateway.uid.value()}" }
  - id: policyStays
    title: The AuthorizationPolicy stays as saved
    when: "!vars.gateway"
    action: kubernetes.get
    with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}", name: "${vars.name}" }
    keep: { same: "result.?spec.orValue({}) == vars.spec" }
    until: result.same
    status: '${result.same ? "it has the saved spec" : "it differs from the saved spec"}'
    every: 5s
    stable: 5s
    within: 2m
  - id: gatewayStays
    title: The Gateway stays as saved
    when: vars.gateway
    action: kubernetes.get
    with: { apiVersion: networking.istio.io/v1beta1, kind: Gateway, namespace: "${params.namespace}", name: "${vars.name}" }
    keep: { same: "result.?spec.orValue({}) == vars.spec" }
    until: result.same
    status: '${result.same ? "it has the saved spec" : "it differs from the saved spec"}'
    every: 5s
    stable: 5s
    within: 2m
