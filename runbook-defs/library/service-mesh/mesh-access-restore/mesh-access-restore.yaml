runbook: mesh-access-restore
title: Restore an Istio AuthorizationPolicy or Gateway
category: service-mesh
owner: "@platform-sre"
summary: >-
  Lists the recently changed policies of a namespace, and the Gateways of its routes that are missing or have no Ready
  pod. It runs these checks itself and links to Kiali; it does not call Kiali. After two approvals, it sets the "object"
  that you specify to its "saved" spec. It deletes no existing object; to suspend a new policy, use
  mesh-traffic-recover. For mesh-wide policies, set "namespace" to the root namespace. The Gateway API, Linkerd's
  policies and a Gateway's certificate need manual work.
symptoms:
  - "403 RBAC: access denied from Envoy"
  - AuthorizationPolicy blocks requests
  - Istio ingress gateway answers 404 or refuses connections
  - Kiali shows red edges or a validation error
target: cluster
lock: mesh-access/${params.namespace}
premise:                                  # checked again after approval; if false, the run ends
  - mesh-access-differs: { namespace: "${params.namespace}", object: "${params.object}", saved: "${params.saved}" }
parameters:
  namespace: { type: name, description: "The namespace of the servers, or of the object" }
  object: { type: string, default: "", pattern: "((AuthorizationPolicy|Gateway)/[a-z0-9][-a-z0-9.]{0,252})?",
            description: "What to change, such as Gateway/shop" }
  saved: { type: text, default: "", max: 8000, pattern: '(?s)(\s*\{.*\}\s*)?',
           description: "Its good spec as JSON, such as from yq -o=json .spec FILE" }
  recent: { type: duration, default: 2h, min: 1m, max: 7d, description: A policy that was written within this time is suspected }
  kiali: { type: url, optional: true, description: The address of Kiali for a link }
triggers:                                 # a rule has to keep the namespace and the service, as those in deploy/monitoring do
  - source: any
    when: alert.failure == "mesh-denied"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}" }
    start: propose

preflight:
  - { id: faults, run: mesh-access-faults, with: { namespace: "${params.namespace}", recent: "${params.recent}" } }

decide:
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        Policies written recently: ${listed(steps.faults.recent, "none")} (of ${size(steps.faults.policies)}). Gateways that routes name and
        that do not exist (KIA1102): ${listed(steps.faults.missing, "none")}. Gateways without a Ready pod (KIA0302):
        ${listed(steps.faults.unserved, "none")}. To set one back, specify "object" and "saved"; mesh-traffic-recover suspends a policy.
        Check the graph in Kiali${params.kiali.optMap(url, ": " + url + "/console/graph/namespaces/?namespaces=" +
        params.namespace).orValue(".")}
  - id: chosen
    assert: params.object != "" && params.saved != ""
    message: Nothing was changed. Specify "object" and "saved".

protect:
  - id: before
    action: kubernetes.list
    with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}" }
    keep: { count: size(result.items) }
    evidence: The policies of the namespace before any change

act:
  - id: restore
    run: mesh-access-put                  # needs approval
    with: { namespace: "${params.namespace}", object: "${params.object}", saved: "${params.saved}" }

verify:
  - id: harm                              # a diagnosis does not see what a proxy refuses
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "", ignore: [diagnosis] }
  - id: mended
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: ${params.object} is as saved. ${steps.harm.summary.en} Fix the object's source too.
