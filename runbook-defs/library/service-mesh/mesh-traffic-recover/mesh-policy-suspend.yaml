block: mesh-policy-suspend
title: Suspend an AuthorizationPolicy for a while after approval, and end the run
summary: >-
  Marks the policy with istio.io/dry-run, so that sidecars only log what it would decide. Nothing is deleted. The mark is
  set to "false" when a responder ends the suspension, when the time is up, or when the run is undone.
parameters:
  namespace: { type: name, description: Its namespace }
  name: { type: string, description: Name of the policy }
  period: { type: duration, min: 5s, max: 2h, description: The maximum duration }
steps:
  - id: was
    title: Read the policy
    action: kubernetes.get
    with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}", name: "${params.name}" }
    evidence: The policy before its suspension
    keep:
      uid: string(result.?metadata.?uid.orValue(""))
      kind: string(result.?spec.?action.orValue("ALLOW"))
      marked: result.?metadata.?annotations[?"istio.io/dry-run"].orValue("false") != "false"
  - id: enforced
    assert: steps.was.kind in ["ALLOW", "DENY"] && !steps.was.marked
    message: ${params.name} is neither ALLOW nor DENY, or has the annotation istio.io/dry-run already. Change it at its source.
  - set:
      effect: >-
        translated(steps.was.kind == "DENY" ? "What it denies then gets through"
        : "Workloads without another ALLOW policy then accept every caller; those with one lose what this allows")
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Suspend the policy ${params.name}
      message: >-
        The ${steps.was.kind} policy ${params.name} is enforced. It would suspend it for up to ${params.period}. ${vars.effect.en}.
        Check whether it was meant to keep someone out, and for rbac_access_denied in the proxy's log.
  - id: window
    title: Suspend the policy
    gate: Suspend the ${steps.was.kind} policy ${params.namespace}/${params.name} for up to ${params.period}? ${vars.effect.en}.
    on-failure: undo                      # a held run would keep it suspended
    steps:
      - id: mark
        title: Mark it as a dry run
        action: kubernetes.patch
        with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}", name: "${params.name}",
                uid: "${steps.was.uid}", patch: { metadata: { annotations: { istio.io/dry-run: "true" } } } }
        undo: { none: The policy is always enforced again at the end. }
      - id: marked
        title: The policy is a dry run
        action: kubernetes.get
        with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}", name: "${params.name}" }
        keep: { there: 'result.?metadata.?annotations[?"istio.io/dry-run"].orValue("") == "true"' }
        until: result.there
        status: '${result.there ? "the policy is marked as a dry run" : "the policy does not have the mark"}'
        within: 1m
        on-timeout: undo
      - id: work
        title: Fix the policy at its source
        ask:
          text: ${params.name} is suspended for ${params.period}. Fix or delete it at its source. Your answer ends the suspension at once.
          who: ["@owner"]
          within: ${params.period}
        on-timeout: continue
    finally:
      - id: left                          # a list, since someone may have deleted it
        title: Does the policy still exist?
        action: kubernetes.list
        with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}",
                fields: "metadata.name=${params.name}" }
        keep: { count: size(result.items) }
      - id: unmark
        title: Enforce the policy again
        when: state.mark != "not-run" && steps.left.count > 0
        action: kubernetes.patch
        with: { apiVersion: security.istio.io/v1, kind: AuthorizationPolicy, namespace: "${params.namespace}", name: "${params.name}",
                patch: { metadata: { annotations: { istio.io/dry-run: "false" } } } }
  - id: late
    when: state.work != "done"
    finish:
      outcome: handed-over
      message: Nobody answered, and the suspension of ${params.name} is over. Unless it was fixed, requests fail again.
  - id: harm                              # a diagnosis does not see what a proxy refuses
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "", ignore: [diagnosis] }
  - id: over
    finish: { outcome: done, verified: "${steps.harm.gone}", message: "The suspension of ${params.name} is over. ${steps.harm.summary.en}" }
