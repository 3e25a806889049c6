block: mtls-relax
title: Let a namespace accept plain text for a while
summary: After approval, sets PERMISSIVE. Reverts that when a responder ends it, when the time is up, or when the run is undone.
parameters:
  namespace: { type: name, description: The namespace of the servers }
  policy: { type: string, description: Its own PeerAuthentication; empty if it has none }
  mode: { type: string, description: The mode of that }
  period: { type: duration, min: 5s, max: 2h, description: The maximum duration }
steps:
  - id: window
    gate: >-
      Let ${params.namespace} accept plain text for up to ${params.period}? Such callers have no identity, so rules that
      allow by identity still refuse them.
    on-failure: undo                      # a held run would keep it open
    steps:
      - id: open
        title: Set PERMISSIVE
        action: kubernetes.apply
        with: { apiVersion: security.istio.io/v1, kind: PeerAuthentication, namespace: "${params.namespace}", force: true,
                name: '${params.policy == "" ? "tasuki-permissive" : params.policy}', manifest: { spec: { mtls: { mode: PERMISSIVE } } } }
        undo: { none: It is always reverted at the end. }
      - id: opened
        action: kubernetes.get
        with: { apiVersion: security.istio.io/v1, kind: PeerAuthentication, namespace: "${params.namespace}",
                name: '${params.policy == "" ? "tasuki-permissive" : params.policy}' }
        keep: { mode: 'result.?spec.?mtls.?mode.orValue("")' }
        until: result.mode == "PERMISSIVE"
        status: 'mode of the policy: ${listed(string(result.mode), "none")}'
        within: 1m
        on-timeout: undo
      - id: work
        ask:
          text: ${params.namespace} accepts plain text for ${params.period}. Answer when its callers have sidecars, to end this early.
          who: ["@owner"]
          within: ${params.period}
        on-timeout: continue
    finally:
      - id: close
        title: Restore the previous mode
        when: params.policy != ""
        action: kubernetes.patch
        with: { apiVersion: security.istio.io/v1, kind: PeerAuthentication, namespace: "${params.namespace}",
                name: "${params.policy}", patch: { spec: { mtls: { mode: "${params.mode}" } } } }
      - id: remove
        title: Delete the policy that this run made
        when: params.policy == "" && steps.open.uid.hasValue()
        action: kubernetes.delete
        with: { apiVersion: security.istio.io/v1, kind: PeerAuthentication, namespace: "${params.namespace}",
                name: tasuki-permissive, uid: "${steps.open.uid.value()}" }
