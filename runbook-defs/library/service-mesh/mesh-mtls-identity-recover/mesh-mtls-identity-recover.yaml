runbook: mesh-mtls-identity-recover
title: Fix mTLS between the services of a mesh
category: service-mesh
owner: "@platform-sre"
summary: >-
  For Istio, after approval, it corrects DestinationRules that disable TLS towards a namespace that requires it, or with
  "relaxFor" lets that namespace accept plain text for a while. For Istio and Linkerd it reads when the mesh's own certificates
  expire. Renewing an issuer is handed over to cluster-certificate-renew, and stale proxies to mesh-traffic-recover. Rotating a
  root, and settings for single workloads or ports, need manual work. AWS App Mesh was shut down in September 2026 and is not
  supported.
symptoms: [mTLS handshake fails, connection reset after PeerAuthentication STRICT, CERTIFICATE_VERIFY_FAILED in Envoy,
           trust anchor expires]
target: cluster
temporary: '${params.relaxFor.hasValue() ? "Plain text instead of mutual TLS in a namespace" : ""}'
lock: mtls/${params.namespace}
premise:                                  # checked again after approval; if false, the run ends
  - mtls-strict: { namespace: "${params.namespace}", root: "${params.root}", relax: "${params.relaxFor.hasValue()}" }
parameters:
  namespace: { type: name, description: The namespace of the servers that cannot be reached }
  root: { type: name, default: istio-system, description: Istio's root namespace }
  relaxFor: { type: duration, optional: true, min: 5s, max: 2h, description: How long to accept plain text }
limits:
  expiryHours: { type: number, default: 24, min: 1, max: 720, description: A root or issuer with fewer hours left counts as expiring }
triggers:                                 # it only diagnoses
  - source: any
    when: alert.failure == "certificate" && alert.object.namespace in ["istio-system", "linkerd"]
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}" }

preflight:
  - { id: it, run: mtls-state, with: { namespace: "${params.namespace}", root: "${params.root}" } }
  - id: ends
    title: Hours until the first certificate of the mesh expires
    action: prometheus.query
    with:
      query: >-
        (min(citadel_server_root_cert_expiry_timestamp > 0 or issuer_cert_ttl_seconds + time()
        or label_replace(citadel_server_cert_chain_expiry_timestamp > 0, "of", "chain", "", "")) - time()) / 3600
    on-failure: continue
    timeout: 30s

decide:
  - set: { relax: params.relaxFor.hasValue() && steps.it.strict }
  - id: expires
    when: steps.ends.found.orValue(false) && steps.ends.value.orValue(0.0) < limits.expiryHours && !vars.relax && size(steps.it.conflicts) == 0
    finish:
      outcome: handed-over
      message: >-
        A root or issuer of the mesh has ${counted(int(steps.ends.value.orValue(0.0)), "hour")} left. Renew an issuer of cert-manager with
        cluster-certificate-renew. For a root: add the new one to the trusted ones, restart all proxies, issue from it, and only then
        remove the old one. If it has expired, replace both at once and restart everything.
  - id: well
    when: "!vars.relax && size(steps.it.conflicts) == 0"
    finish:
      outcome: no-action
      message: >-
        No DestinationRule of ${params.namespace} contradicts its policy. If it is STRICT and callers lack a sidecar, specify
        "relaxFor" while they get one. Otherwise check the clocks of the nodes, rules in the callers' namespaces, and istioctl
        proxy-config secret or linkerd check --proxy.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore mTLS in ${params.namespace}
      message: >-
        ${params.namespace} requires mTLS. Rules that make callers send plain text: ${listed(steps.it.conflicts, "none")}. It would
        set them to ISTIO_MUTUAL, and accept plain text only if you gave "relaxFor". Check who changed the policy or the rules.
  - id: rulesStay
    when: size(steps.it.conflicts) > 0
    foreach: { in: steps.it.conflicts, as: rule, max: 20 }
    steps:
      - id: ruleStays
        run: change-would-stay
        with: { apiVersion: networking.istio.io/v1, namespace: "${params.namespace}", object: "DestinationRule/${rule}",
                field: /spec/trafficPolicy/tls/mode }
  - id: policyStays
    when: vars.relax && steps.it.policy != ""
    run: change-would-stay
    with: { apiVersion: security.istio.io/v1, namespace: "${params.namespace}", object: "PeerAuthentication/${steps.it.policy}",
            field: /spec/mtls/mode }

protect:
  - id: before
    action: kubernetes.list
    with: { apiVersion: security.istio.io/v1, kind: PeerAuthentication, namespace: "${params.namespace}" }
    keep: { count: size(result.items) }
    evidence: The policies of the namespace before any change

act:
  - when: size(steps.it.conflicts) > 0
    steps:
      - id: conflicts
        gate: Have callers use mTLS by ${steps.it.conflicts.join(", ")}? A server without a sidecar cannot answer that.
        foreach: { in: steps.it.conflicts, as: rule, max: 20 }
        steps:
          - id: mutual
            title: Set ${rule} to ISTIO_MUTUAL
            action: kubernetes.patch
            with: { apiVersion: networking.istio.io/v1, kind: DestinationRule, namespace: "${params.namespace}", name: "${rule}",
                    patch: { spec: { trafficPolicy: { tls: { mode: ISTIO_MUTUAL } } } } }
            undo:
              - id: plain
                title: Set ${rule} to DISABLE again
                action: kubernetes.patch
                with: { apiVersion: networking.istio.io/v1, kind: DestinationRule, namespace: "${input.namespace}",
                        name: "${input.name}", patch: { spec: { trafficPolicy: { tls: { mode: DISABLE } } } } }
      - id: stays
        title: Nothing sets the rules back
        action: kubernetes.list
        with: { apiVersion: networking.istio.io/v1, kind: DestinationRule, namespace: "${params.namespace}" }
        keep: { plain: 'result.items.exists(r, r.metadata.name in steps.it.conflicts && r.spec.trafficPolicy.tls.mode == "DISABLE")' }
        until: "!result.plain"
        status: '${result.plain ? "a rule disables TLS again" : "no rule disables TLS"}'
        every: 5s
        stable: 10s
        within: 2m
  - id: relax
    when: vars.relax
    run: mtls-relax
    with: { namespace: "${params.namespace}", policy: "${steps.it.policy}", mode: "${steps.it.mode}", period: "${params.relaxFor.value()}" }

verify:
  - id: harm                              # a diagnosis does not see handshakes that fail
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "", ignore: [diagnosis] }
  - id: mended
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        ${params.namespace} requires mTLS, and no rule of it contradicts that. ${steps.harm.summary.en} Commit corrected rules to Git.
