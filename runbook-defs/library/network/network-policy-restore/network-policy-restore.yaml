runbook: network-policy-restore
title: Restore a NetworkPolicy, or remove a new one that blocks traffic
category: network
owner: "@platform-sre"
summary: >-
  Kubernetes keeps no history of policies. With "saved" (the spec from your Git repository or backup), it sets the named policy to
  that spec. With "delete" it deletes the named policy. With neither it only reports the suspect: the policy that was created or
  edited last, within two hours. Both changes need approval, and an undo restores the previous state. It does not touch quarantines,
  or policies that Argo CD or Flux would revert. With "from" and "to", it names the policy that blocks this connection, and tests it
  from the caller's pod before and after the change, if tasuki.yml allows the image netcheck.
symptoms: [pods cannot reach each other after a change, new default-deny policy, NetworkPolicy was deleted or edited]
target: cluster
max-duration: 45m
lock: network-policies/${params.namespace}
premise:                                  # checked again after approval; if false, the run ends
  - network-policy-differs: { namespace: "${params.namespace}", policy: "${params.policy}", saved: "${params.saved}",
                              recent: "${params.recent}" }
parameters:
  namespace: { type: name, description: Where the pods or their peers run }
  policy: { type: string, default: "", pattern: "([a-z0-9][-a-z0-9.]{0,252})?", description: Its name; empty for the one that was written last }
  saved: { type: text, default: "", max: 8000, pattern: '(?s)(\s*\{.*"podSelector".*\}\s*)?',
           description: "Its good spec as JSON, such as from yq -o=json .spec FILE" }
  delete: { type: bool, default: false, description: Delete the named policy instead }
  from: { type: string, optional: true, pattern: "[A-Z][A-Za-z]+/[-a-z0-9.]+", description: "The caller, such as Deployment/web" }
  to: { type: string, default: "", pattern: "([a-z0-9][-a-z0-9.]*:[1-9][0-9]{0,4})?", description: "What it calls, such as api:8080 or api.shop:8080" }
  fromNamespace: { type: name, optional: true, description: "The namespace of the caller, if that is another one" }
  recent: { type: duration, default: 2h, min: 1m, max: 7d, description: A policy that was created or edited within this time is suspected }
  steady: { type: duration, default: 1m, min: 5s, max: 15m, description: How long to watch that nobody changes it back }

preflight:
  - id: whose
    assert: params.policy != "" || (params.saved == "" && !params.delete)
    message: Set "policy" to the name of the policy to set back or to delete.
  - id: either
    assert: params.saved == "" || !params.delete
    message: Specify either "saved" or "delete".
  - id: bothEnds
    assert: params.from.hasValue() == (params.to != "")
    message: Specify both "from" and "to", or neither.
  - set: { callers: params.fromNamespace.orValue(params.namespace) }
  - id: trace
    when: params.from.hasValue() && params.policy == ""
    action: kubernetes.pod-path
    with: { namespace: "${vars.callers}", from: "${params.from.value()}", to: "${params.to}" }
  - id: policies
    run: network-policy-state
    with: { namespace: "${params.namespace}", policy: "${params.policy}", saved: "${params.saved}", recent: "${params.recent}" }

decide:
  - id: traced
    when: steps.trace.policy.orValue("") != ""
    finish:
      outcome: handed-over
      finding:
        object: NetworkPolicy/${steps.trace.policy.value()}
        cause: ${steps.trace.cause.value().en}
        evidence: ["${steps.trace.change.value().en}"]
        advice: >-
          Check whether that was intended. To change it, start again with namespace=${steps.trace.policyNamespace.value()},
          policy=${steps.trace.policy.value()}, fromNamespace=${vars.callers}, and saved or delete=true.
  - id: untraced
    when: steps.trace.hasValue()
    finish: { outcome: handed-over, message: "${steps.trace.cause.value().en} For security groups and routes, use network-path-diagnose." }
  - id: noQuarantine
    assert: "!steps.policies.quarantine"
    message: ${params.policy} keeps compromised pods in quarantine. Undo the run that made it instead.
  - id: well
    when: "!steps.policies.differs"
    finish:
      outcome: no-action
      message: >-
        No NetworkPolicy of ${params.namespace} was written recently or differs from "saved". It has ${listed(steps.policies.names, "none")}.
        If one was deleted or lost a field, specify "policy" and "saved". Otherwise check the peer's namespace and security groups.
  - id: one
    assert: size(steps.policies.found) <= 1
    message: ${steps.policies.found.map(p, string(p.metadata.name)).join(", ")} were written together. Give one as "policy".
  - set:                                  # both have both lists of rules, so that none stays from the other
      was: steps.policies.found[?0].orValue({})
      specs: >-
        [params.saved == "" ? dyn({}) : json(params.saved), steps.policies.found[?0].?spec.orValue({})].map(s, {
        "podSelector": dyn(s.?podSelector.orValue({})), "ingress": dyn(s.?ingress.orValue([])), "egress": dyn(s.?egress.orValue([])),
        "policyTypes": dyn(s.?policyTypes.orValue(["Ingress"] + (size(s.?egress.orValue([])) > 0 ? ["Egress"] : [])))})
  - set:
      name: string(vars.was.?metadata.?name.orValue(params.policy))
      labels: vars.was.?metadata.?labels.orValue({})
  - id: control
    when: size(vars.was) > 0
    action: kubernetes.controllers
    with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}", field: /spec }
  - id: gitOps
    when: steps.control.reverts.orValue(false)
    finish: { outcome: handed-over, message: "${steps.control.where.value().en}" }
  - id: notWideOpen
    assert: >-
      !vars.specs[0].ingress.exists(rule, rule.?from.orValue([]).exists(peer, string(peer.?ipBlock.?cidr.orValue("")).endsWith("/0"))
      && (size(rule.?ports.orValue([])) == 0 || rule.ports.exists(p, has(p.endPort) || !(p.?port.orValue(0) in [80, 443]))))
    message: The saved spec admits the whole internet to other ports than 80 and 443. Apply that manually, if it is intended.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${vars.name} ${size(vars.was) == 0 ? "is missing" : params.saved != "" ? "differs from the saved spec" :
        "was last written at " + string(vars.was.metadata.lastEdit.time)
        + (vars.was.metadata.lastEdit.manager == "" ? "" : " by " + string(vars.was.metadata.lastEdit.manager))}. ${params.delete ? "It
        would delete it" : params.saved != "" ? "It would set it to the saved spec" : "To change it, give its name as
        policy, and saved or delete=true"}. Policies of ${params.namespace}: ${listed(steps.policies.names, "none")}.
        Check whether the change was meant to keep someone out.
  - id: chosen
    assert: params.delete || params.saved != ""
    message: Nothing was changed. Start again with policy=${vars.name}, and with its spec as "saved" or with delete=true.

protect:
  - id: before
    action: kubernetes.list
    with: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, namespace: "${params.namespace}" }
    evidence: The policies before any change
    keep: { count: size(result.items) }
  - id: earlier
    title: Test the connection before the change
    when: params.from.hasValue()
    run: connection-test
    with: { namespace: "${vars.callers}", from: "${params.from.value()}", to: "${params.to}" }
  - set: { testResult: 'steps.earlier.summary.orValue(translated("No connection was tested."))' }

act:
  - id: remove
    title: Delete ${vars.name}
    when: params.delete
    gate: >-
      Delete the NetworkPolicy ${vars.name} of ${params.namespace}? Pods that no other policy selects are then open to all
      traffic. Pods that another one selects lose what this one allows. ${vars.testResult.en}
    action: kubernetes.delete
    with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}", uid: "${vars.was.?metadata.?uid.orValue('-')}" }
    undo:
      - id: recreate
        title: Recreate the policy, without its annotations
        action: kubernetes.apply
        with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}",
                manifest: { metadata: { labels: "${vars.labels}" }, spec: "${vars.specs[1]}" } }
  - id: put
    title: Set ${vars.name} to the saved spec
    when: params.saved != ""
    gate: Set the NetworkPolicy ${vars.name} of ${params.namespace} to the saved spec? ${vars.testResult.en}
    action: kubernetes.apply
    with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}", force: true,
            manifest: { spec: "${vars.specs[0]}" } }
    undo:
      - id: setBack
        title: Restore the previous spec of the policy
        when: size(vars.was) > 0
        action: kubernetes.apply
        with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}", manifest: { spec: "${vars.specs[1]}" } }
      - id: takeOut
        title: Delete the restored policy
        when: size(vars.was) == 0 && steps.put.hasValue()
        action: kubernetes.delete
        with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}", uid: "${steps.put.uid.value()}" }

verify:
  - id: stays
    title: Nobody changes it back
    action: kubernetes.list
    with: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, namespace: "${params.namespace}", fields: "metadata.name=${vars.name}" }
    keep: { version: 'result.items.map(p, string(p.metadata.resourceVersion)).join("")' }
    until: result.version == steps.put.resourceVersion.orValue("")
    status: '${result.version == steps.put.resourceVersion.orValue("") ? "it is as this run left it" : "something has changed it since"}'
    every: 5s
    stable: ${params.steady}
    within: ${params.steady + duration("2m")}
  - id: later
    title: Test the connection after the change
    when: params.from.hasValue()
    run: connection-test
    with: { namespace: "${vars.callers}", from: "${params.from.value()}", to: "${params.to}", await: open }
  - id: stillBlocked
    when: steps.later.blocked.orValue(false)
    finish:
      outcome: handed-over
      message: The change stays, but ${params.from.value()} still cannot connect to ${params.to}. Diagnose again without "policy" to see what else blocks.
  - id: reconnected
    when: steps.earlier.blocked.orValue(false) && steps.later.connects.orValue(false)
    finish:
      outcome: done
      verified: true
      message: ${params.from.value()} could not connect to ${params.to} before the change of ${vars.name}, and can now. Fix the policy's source too.
  - id: harm                              # pods whose packets are dropped may look healthy to a diagnosis
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "", steady: "${params.steady}", ignore: [diagnosis] }
  - id: restored
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        ${vars.name} is ${params.delete ? "deleted" : "as saved"}. ${steps.harm.summary.en} Fix the policy's source too.
