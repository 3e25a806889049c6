runbook: compromised-workload-quarantine
title: Quarantine pods that may be compromised
category: security
owner: "@platform-sre"
summary: >-
  Saves manifests and logs as evidence (in evidence.folder). After approval, it removes all labels from the pods, applies a
  NetworkPolicy that allows nothing, and cordons the reported pod's node. These changes stay, and the pods keep running for
  forensics. A Deployment starts new pods from the same image; a StatefulSet cannot. If tasuki.yml allows the image netcheck, it
  proves the quarantine: from each pod, a connection to the cluster's API or DNS works before and fails after, and no earlier TCP
  connection is left. Without that proof, the run ends with "NOT contained" unless the network is known to enforce the policy and a
  responder has tested it. You must capture memory, revoke credentials, isolate the node, block the image and delete the pods
  yourself.
symptoms: [shell in a container, crypto miner in a pod, reverse shell, container escape, pod is compromised]
# Changes: after it has saved evidence, it cordons the pod's node, and replaces the labels of the pods with one that a
#          deny-all NetworkPolicy selects. It deletes nothing, and the changes stay.
# Asks:    for one approval of both changes and of its connection tests. Afterwards, if no way around the quarantine is
#          known and its own test has proved nothing, for a test of it.
# Refuses: pods of a system namespace, and more pods than the limit maxPods.
target: cluster
max-duration: 8h
lock: quarantine/${params.namespace}/${params.pod}
premise:                                  # checked again after approval; if false, the run ends
  - pod-not-quarantined: { namespace: "${params.namespace}", pod: "${params.pod}" }
parameters:
  namespace: { type: name, description: Its namespace }
  pod: { type: name, description: The pod that was reported }
  scope: { type: string, default: pod, choices: [pod, owner, service-account, image],
           description: "Only this pod, or all pods in its namespace that share this property" }
  escaped: { type: bool, default: false, description: The finding says that the node was reached }
  pager: { type: string, default: "", max: 63, description: The pager's service in tasuki.yml; empty pages nobody }
limits:
  maxPods: { type: int, default: 20, min: 1, max: 50, description: The most pods that one run quarantines }
triggers:
  - source: guardduty
    when: >-
      (alert.name.matches(":(Runtime|Kubernetes)/") || alert.name == "AttackSequence:EKS/CompromisedCluster")
      && alert.labels.pod != ""
    target: ${alert.cluster}
    with: { namespace: "${alert.labels.namespace}", pod: "${alert.labels.pod}", escaped: '${alert.name.startsWith("PrivilegeEscalation:Runtime/")}' }
    start: propose
  - source: falco
    when: >-
      alert.labels.pod != "" && alert.name in ["Terminal shell in container", "Drop and execute new binary in container",
      "Redirect STDOUT/STDIN to Network Connection in Container", "Contact K8S API Server From Container",
      "Fileless execution via memfd_create", "Detect release_agent File Container Escapes"]
    target: ${alert.cluster}
    with: { namespace: "${alert.labels.namespace}", pod: "${alert.labels.pod}", escaped: '${alert.name.contains("Escape")}' }
    start: propose
  - source: falco                         # any other rule
    when: alert.labels.source == "syscall" && alert.severity != "info" && alert.labels.pod != ""
    otherwise: true
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", pod: "${alert.object.pod}" }
    start: propose

preflight:
  - { id: pod, title: Read the pod, action: kubernetes.get,
      with: { kind: Pod, namespace: "${params.namespace}", name: "${params.pod}" } }
  - { id: reach, title: "What can an intruder reach from it?", run: pod-exposure,
      with: { namespace: "${params.namespace}", pod: "${params.pod}", account: "${steps.pod.serviceAccount}", escaped: "${params.escaped}" } }
  - { id: network, title: "Does the network enforce policies?", run: policy-enforcement }
  - id: peers
    title: Which other pods are in scope?
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", selector: "!tasuki.dev/quarantine", fields: status.phase=Running, limit: 5000 }
    keep:
      serving: result.items.filter(p, p.ready && p.owner != "" && p.owner == steps.pod.owner).map(p, p.name)
      byOwner: result.items.filter(p, params.scope == "owner" && p.owner != "" && p.owner == steps.pod.owner).map(p, p.name)
      byAccount: result.items.filter(p, params.scope == "service-account" && p.serviceAccount == steps.pod.serviceAccount).map(p, p.name)
      byImage: result.items.filter(p, params.scope == "image" && p.images == steps.pod.images).map(p, p.name)
  - id: hunt
    title: Where else do its images run?
    action: kubernetes.list
    with: { kind: Pod, fields: status.phase=Running, limit: 5000 }
    keep: { places: 'distinct(result.items.filter(p, p.images == steps.pod.images).map(p, p.namespace)).join(", ")' }
    on-failure: continue
    timeout: 30s

decide:
  - set:
      pods: distinct([params.pod] + steps.peers.byOwner + steps.peers.byAccount + steps.peers.byImage)
      label: '"pod-" + steps.pod.uid.split("-")[0]'
      gaps: >-                            # the known ways around a quarantine; empty if there is none
        translated([steps.network.gap.en, size(steps.reach.gaps) > 0 ? steps.reach.gapsInWords.en : ""].filter(g, g != "").join("; "))
  - set: { left: "size(steps.peers.serving.filter(name, !(name in vars.pods)))" }
  - id: notSystem
    assert: '!params.namespace.matches("^(kube-.*|tasuki|istio-system|linkerd|karpenter|amazon-guardduty|falco)$")'
    message: The cluster depends on the pods of ${params.namespace}. Isolate the node ${steps.pod.nodeName} with compromised-node-isolate instead.
  - id: few
    assert: size(vars.pods) <= limits.maxPods
    message: ${size(vars.pods)} pods match, and one run takes at most ${limits.maxPods}. Choose a narrower scope.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Quarantine ${params.pod}
      finding:
        object: Pod/${params.pod}
        cause: The pod ${params.pod} may be compromised.
        evidence:
          - ${params.pod} runs on ${steps.pod.nodeName}.
          - 'Its Secrets: ${listed(steps.reach.secrets, "none")}.'
          - 'Its roles: ${steps.reach.rolesInWords.en}.'
          - 'Namespaces with its images: ${listed(steps.hunt.places.orValue("could not be read"), "none")}.'
          - 'Ways around a quarantine: ${listed(vars.gaps.en, "none known")}.'
        advice: >-
          It would quarantine ${size(vars.pods)} of the pods, leaving ${vars.left} Ready, and cordon the node. Check the audit
          log: was this an administrator's kubectl exec?

protect:
  - id: each
    title: Save evidence of each pod
    foreach: { in: vars.pods, as: name, at-most: 5, max: "${limits.maxPods}" }   # 5 at a time
    steps:
      - id: proof
        title: Save logs, manifest and events as evidence
        run: workload-evidence
        with: { namespace: "${params.namespace}", pod: "${name}" }
  - id: sealed                            # unlike the logs, this must succeed
    title: Save the pod's state as evidence
    evidence: ${params.pod} before its quarantine
    action: kubernetes.get
    with: { kind: Pod, namespace: "${params.namespace}", name: "${params.pod}" }
  - id: origins
    title: Which pods can be tested?
    foreach: { in: vars.pods, as: name, at-most: 5, max: "${limits.maxPods}" }
    steps:
      - { id: origin, action: kubernetes.pod-path, with: { namespace: "${params.namespace}", from: "Pod/${name}" },
          timeout: 30s, on-failure: continue }
  - set:                                  # the addresses are those of the cluster's API and DNS, so the same for each pod
      testable: steps.origins.filter(o, o.steps.origin.testable.orValue(false)).map(o, o.item)
      addresses: steps.origins.map(o, o.steps.origin.addresses.orValue([])).filter(a, size(a) > 0)[?0].orValue([])

act:
  - id: contain
    title: Cordon the node and quarantine the pods
    gate: >-
      Quarantine ${vars.pods.join(", ")}? Ready pods left to serve: ${vars.left}. Ways around it: ${listed(vars.gaps.en, "none known")}.
      The node ${steps.pod.nodeName} is cordoned too, and stays so. Deny if this was an administrator's work.
    steps:
      - id: cordon                        # first, so that no replacement starts beside the intruder
        title: No new pods on its node
        when: steps.pod.nodeName != ""
        action: kubernetes.cordon
        with: { node: "${steps.pod.nodeName}" }
      - id: earlier
        title: What can each pod reach now?
        foreach: { in: vars.pods, as: name, at-most: 5, max: "${limits.maxPods}" }
        steps:
          - id: baseline
            run: quarantine-test
            with: { namespace: "${params.namespace}", pod: "${name}", addresses: "${name in vars.testable ? vars.addresses : []}" }
      - id: quarantine                    # an undo releases the pods only on a responder's separate order
        title: Cut the pods off
        action: kubernetes.quarantine
        with: { namespace: "${params.namespace}", pods: "${vars.pods}", incident: "${vars.label}" }
      - set: { connected: "steps.earlier.filter(e, e.steps.baseline.connects.orValue(false)).map(e, e.item)" }
      - id: later
        title: Do those connections fail now?
        foreach: { in: vars.testable, as: name, at-most: 5, max: "${limits.maxPods}" }
        steps:
          - id: again
            when: name in vars.connected
            run: quarantine-test
            with: { namespace: "${params.namespace}", pod: "${name}", addresses: "${vars.addresses}", await: closed }

verify:
  - id: held
    title: The pods are marked as quarantined
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", selector: "tasuki.dev/quarantine=${vars.label}" }
    until: vars.pods.all(name, name in steps.quarantine.gone || result.items.exists(p, p.name == name))
    status: 'pods with the mark: ${listed(result.items.map(p, p.name), "none")}'
    every: 5s
    within: 2m
  - set:
      notice: >-
        translated(fill("{0}/{1} is in quarantine, but not known to be contained. Its credentials are still valid. See {2}.",
        params.namespace, params.pod, run.id))
  - id: tell
    title: Tell the owners, and page responders
    run: say-and-page
    with:
      text: ${vars.notice.en}
      ja: ${vars.notice.ja}
      pager: ${params.pager}
  - set:
      leaking: steps.later.filter(e, e.steps.again.connects.orValue(false)).map(e, e.item)
      enforced: size(steps.later.filter(e, e.steps.again.blocked.orValue(false))) == size(vars.pods)
      lingering: sum(steps.later.map(e, e.steps.again.established.orValue(0)))
  - set:                                  # what was measured counts for more than what is known of the network
      remaining: >-
        translated(size(vars.leaking) > 0 ? fill("{0} can still connect", vars.leaking.join(", "))
        : !vars.enforced ? vars.gaps.en : size(steps.reach.gaps) > 0 ? steps.reach.gapsInWords.en : "")
      proved: vars.enforced && vars.lingering == 0
  - id: open
    when: vars.remaining.en != ""
    finish:
      outcome: handed-over
      message: >-
        The pods are in quarantine but NOT contained: ${vars.remaining.en}. Unless you close those gaps and test the pods' connections, isolate ${steps.pod.nodeName}
        with compromised-node-isolate. Then rotate the Secrets (${listed(steps.reach.secrets, "none")}) and contain the roles (${steps.reach.rolesInWords.en}).
  - id: tested
    title: Test the quarantine
    when: "!vars.proved"
    ask:
      who: ["@owner"]
      text: >-
        ${params.namespace}/${params.pod} is NOT contained until it is tested. Try a new connection from it to an address that it
        used to reach, such as: kubectl debug -it -n ${params.namespace} ${params.pod} --image=busybox -- nc -w 3 ADDRESS PORT.
        Then check with netstat there that its earlier connections have ended.${vars.enforced ?
        " In Tasuki's own test new connections failed. Earlier ones that are still open: " + string(vars.lingering) + "." : ""}
      fields:
        blocked: { type: bool, description: "New connections fail, and the earlier ones have ended" }
      within: 1h
    on-timeout: continue
  - set: { answer: "steps.tested.optFlatMap(form, form.blocked)" }
  - id: leaks
    when: "!vars.proved && !vars.answer.orValue(false)"
    finish:
      outcome: handed-over
      message: >-
        The pods are in quarantine but NOT contained: ${vars.answer.hasValue() ? "the test found a connection" : "nobody has
        tested it"}. Isolate ${steps.pod.nodeName} with compromised-node-isolate. Then rotate the Secrets
        (${listed(steps.reach.secrets, "none")}), and contain the pods' roles.
  - id: contained
    finish:
      outcome: done
      message: >-
        The pods are under ${steps.quarantine.policy}, ${vars.proved ? "connections that worked before fail now"
        : "a responder has tested that " + params.pod + " has no connections"}, and
        ${steps.pod.nodeName} is cordoned. Rotate the Secrets (${listed(steps.reach.secrets, "none")}) with leaked-secret-rotate, and contain the
        roles (${steps.reach.rolesInWords.en}) with compromised-identity-contain or kubernetes-access-revoke. Release a clean image and
        block the old one in your admission policy. Capture the pods' memory, and delete them only when forensics is done.
