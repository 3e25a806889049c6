runbook: cluster-dns-recover
title: Recover the DNS of a cluster
category: network
owner: "@platform-sre"
summary: >-
  Reads the pods, logs and error rate of CoreDNS. After approval, it restores the Corefile that you provide, adds replicas if
  there are too few, or otherwise restarts the pods. The cluster needs "may-change: [kube-system]". It verifies the result by
  the pods and by Prometheus, and makes no DNS lookup itself. The upstream resolver, security groups and kube-proxy need
  manual work. An EKS add-on reverts both changes at its next update, so add them to its configuration.
symptoms: [names do not resolve in pods, no such host, SERVFAIL, DNS lookups time out, CoreDNS crashes]
target: cluster
max-duration: 30m
lock: workload/kube-system/Deployment/coredns
premise: [dns-fails]                      # checked again after approval; if false, the run ends
parameters:
  busy: { type: bool, default: false, description: CoreDNS is overloaded; double the replicas }
  corefile: { type: text, default: "", max: 8000, description: The last Corefile that worked; empty keeps the current one }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long it must stay healthy }
limits:
  maxReplicas: { type: int, default: 20, min: 2, max: 100, description: The most replicas that CoreDNS is scaled up to }
triggers:
  - source: any
    when: alert.failure in ["dns-errors", "dns-slow"]
    target: ${alert.object.cluster}
    with: { busy: '${alert.failure == "dns-slow"}' }
    start: propose

preflight:
  - id: fleet
    title: See whether the nodes use the Deployment of CoreDNS
    action: kubernetes.list
    with: { kind: Node, limit: 5000, labelKeys: [eks.amazonaws.com/compute-type] }
    keep: { auto: 'size(result.items) > 0 && result.items.all(n, n.labels[?"eks.amazonaws.com/compute-type"].orValue("") == "auto")' }
  - id: autoMode
    when: steps.fleet.auto
    finish:
      outcome: handed-over
      message: >-
        EKS Auto Mode runs CoreDNS on each node, so there is no Deployment to repair. If the lookups of one node fail, replace it with
        node-replace. If those of all fail, check the VPC's resolver and the network policies, and open a Support case.
  - { id: dns, run: dns-state }
  - set: { pods: steps.dns.pods }
  - id: well
    when: steps.dns.well
    finish:
      outcome: no-action
      message: CoreDNS is healthy. If some pods get no answer, check their node's kube-proxy, and what blocks port 53.
  - id: log
    action: kubernetes.logs
    with: { namespace: kube-system, selector: "${vars.pods.selector}", lines: 30 }
    keep:
      corefile: >-
        flatten(result.containers.map(c, c.text.split("\n"))).filter(l, l.matches("Corefile:[0-9]|plugin/loop: Loop"))[?0].orValue("")
      upstream: >-
        flatten(result.containers.map(c, c.text.split("\n"))).filter(l, l.matches("read (udp|tcp) .*timeout"))[?0].orValue("")
    on-failure: continue

decide:
  - set:
      wanted: >-
        params.busy || vars.pods.fault.ended == "OOMKilled" || vars.pods.desired < 2
        ? max([2, vars.pods.desired, min([limits.maxReplicas, vars.pods.desired * 2])]) : vars.pods.desired
  - set: { scale: vars.wanted > vars.pods.desired }
  - id: badCorefile
    when: steps.log.corefile.orValue("") != "" && params.corefile == ""
    finish:
      outcome: handed-over
      message: >-
        CoreDNS cannot use its Corefile: ${steps.log.corefile.orValue("")}. A restart would end the pods that still answer.
        Start again with "corefile".
  - id: upstream
    when: steps.log.upstream.orValue("") != "" && vars.pods.failing == 0 && !vars.scale && params.corefile == ""
    finish:
      outcome: handed-over
      message: >-
        The resolver behind CoreDNS does not answer: ${steps.log.upstream.orValue("")}. Check the rules of Route 53
        Resolver and network ACLs. If linklocal_allowance_exceeded grows on its nodes, start again with "busy".
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Scale or restart CoreDNS
      message: >-
        ${vars.pods.available} of ${counted(vars.pods.desired, "pod")} of CoreDNS are available. Answers that fail or are slow:
        ${listed(steps.dns.percent, "not measured")}. It would scale it to ${vars.wanted}, or restart it if it has that many.
        Check its last release (${vars.pods.release.at}); eks-addon-recover rolls back an add-on's version.
  - id: corefileStays
    when: params.corefile != ""
    run: change-would-stay
    with: { namespace: kube-system, object: ConfigMap/coredns, field: /data/Corefile }
  - id: replicasStay
    when: vars.scale
    run: change-would-stay
    with: { namespace: kube-system, object: Deployment/coredns, field: /spec/replicas }

protect:
  - id: before
    action: kubernetes.get
    with: { apiVersion: v1, kind: ConfigMap, namespace: kube-system, name: coredns }
    keep: { corefile: 'string(result.?data.?Corefile.orValue(""))' }
    evidence: The Corefile before any change

act:
  - id: mend
    gate: >-
      Change CoreDNS, on which every pod depends? ${vars.pods.available} of ${vars.pods.desired} of its pods are available.
    steps:
      - id: restore
        title: Restore the Corefile
        when: params.corefile != ""
        action: kubernetes.patch
        with: { kind: ConfigMap, namespace: kube-system, name: coredns, patch: { data: { Corefile: "${params.corefile}" } } }
        undo:
          - id: unrestore
            title: Restore the previous Corefile
            action: kubernetes.patch
            with: { kind: ConfigMap, namespace: kube-system, name: coredns,
                    patch: { data: { Corefile: "${steps.before.corefile}" } } }
      - id: grow
        title: Scale CoreDNS to ${vars.wanted}
        when: vars.scale
        action: kubernetes.scale
        with: { kind: Deployment, namespace: kube-system, name: coredns, from: "${vars.pods.desired}", replicas: "${vars.wanted}" }
        undo:
          - id: shrink
            title: Scale CoreDNS back, but never to zero
            action: kubernetes.scale
            with: { kind: Deployment, namespace: kube-system, name: coredns, replicas: "${max([1, vars.pods.desired])}" }
      - id: restart
        title: Restart CoreDNS
        when: "!vars.scale || params.corefile != ''"
        guards:                           # EKS lets one of two pods go, which its budget allows
          - workload-may-roll: { namespace: kube-system, workload: Deployment/coredns, revision: "${vars.pods.release.revision}" }
        action: kubernetes.restart
        with: { kind: Deployment, namespace: kube-system, name: coredns }
        undo: { none: A restart cannot be undone. }

verify:
  - { id: healthy, run: workload-healthy, with: { namespace: kube-system, workload: Deployment/coredns, steady: "${params.steady}" } }
  - { id: answers, run: metric-stays-low, with: { query: "${steps.dns.query}", below: 1.0, steady: "${params.steady}" } }
  - id: mended
    finish:
      outcome: done
      verified: ${steps.answers.checked}  # answers that fail or are slow are the harm
      message: >-
        The pods of CoreDNS are healthy, ${steps.answers.checked ? "and under 1 % of answers fail or are slow" : "but its error rate was NOT checked"}.
        Before the change: ${listed(steps.dns.percent, "not measured")}. No lookup was tested: try one from a pod.
