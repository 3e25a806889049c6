runbook: node-replace
title: Replace a node that stays NotReady
category: node
owner: "@platform-sre"
summary: >-
  Gives the node time to recover. If it does not, the runbook asks for approval, cordons and drains the node,
  has its Auto Scaling group replace the instance, and waits until a new node is Ready. Data on the node's own disks,
  such as emptyDir, is lost. Under Karpenter or Auto Mode it deletes the NodeClaim instead. A Fargate node is only
  drained, and you must replace the machine of a hybrid node yourself. For a node that still works, use node-retire. For
  volumes that stay attached to a stopped node, use node-volumes-release.
symptoms: [node is NotReady, node is unreachable, kubelet stopped posting status]
target: cluster
lock: node/${params.node}
premise:                                  # checked again after approval; if false, the run ends
  - node-not-ready: { node: "${params.node}" }
parameters:
  node: { type: name, description: The node that the alert names }
  patience: { type: duration, default: 5m, min: 5s, max: 30m, description: How long it may take to recover by itself }
  steady: { type: duration, default: 5m, min: 5s, max: 30m, description: How long the new node must have been Ready at the end }
limits:
  notReadyPercent: { from: nodes-mostly-ready }
triggers:
  - source: any
    when: alert.failure == "node-not-ready"
    target: ${alert.object.cluster}
    with:
      node: ${alert.object.nodeName}
      patience: ${alert.?annotations.?tasuki_patience}
      steady: ${alert.?annotations.?tasuki_steady}
    start: execute                        # starts by itself if the integration allows it; gates still ask
  - source: any                           # a KubeletDown that names no node goes to eks-api-unreachable
    when: alert.failure == "kubelet-down" && has(alert.object.nodeName)
    target: ${alert.object.cluster}
    with: { node: "${alert.object.nodeName}" }
    start: propose

preflight:
  - id: fleet
    title: All nodes of the cluster
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
  - assert: steps.fleet.items.exists(n, n.name == params.node)
    message: No node of this name (${params.node}) in ${target.name}. It is gone already, or the name is wrong.
  - assert: size(steps.fleet.items.filter(n, !n.ready)) <= max([1, size(steps.fleet.items) * limits.notReadyPercent / 100])
    message: >-
      More than ${limits.notReadyPercent} % of the nodes are NotReady. The cause is unlikely to be one node.
      Check the network, the zone and the control plane.
  - id: recovers
    title: Does ${params.node} recover by itself?
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    until: result.ready
    status: '${result.ready ? "the node is Ready" : "the node is not Ready"}'
    every: 5s
    within: ${params.patience}
    on-timeout: continue                  # then it is replaced

decide:
  - when: state.recovers == "done"
    finish: { outcome: no-action, message: "${params.node} is Ready again." }
  - { id: survey, title: Check the node, run: node-survey, with: { node: "${params.node}" } }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Replace the node ${params.node}
      finding:
        object: Node/${params.node}
        cause: >-
          ${params.node} (${steps.survey.kindInWords.en}) has not been Ready since ${steps.recovers.readySince}:
          ${steps.survey.conditionsInWords.en}.
        advice: >-
          It would evict ${counted(steps.survey.pods, "pod")} and replace the node; nothing was changed. Pods that may block the
          drain or lose data: ${steps.survey.obstaclesInWords.en}. Check the kubelet's log, which is lost with the machine.

protect:
  - id: record
    title: Keep a record of the node
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    evidence: The node before its replacement
    on-failure: continue                  # an installation may have no store for evidence

act:
  - id: replace
    title: Replace ${params.node}
    when: steps.survey.provisioner.endsWith("-group")   # a managed node group, or your own
    gate: Drain ${params.node} and have its instance replaced?
    guards: [nodes-mostly-ready]
    steps:
      - id: cordon                        # an undo uncordons it
        title: No new pods on ${params.node}
        action: kubernetes.cordon
        with: { node: "${params.node}" }
      - id: drain
        title: Evict the pods of ${params.node}
        action: kubernetes.drain-node
        with:
          node: ${params.node}
          deleteEmptyDir: true            # goes with the instance in any case
          force: false                    # a held run offers it
          within: 15m
          skipTerminatingFor: 2m          # its kubelet is silent and ends no pod
        timeout: 20m
        undo: { none: Evicted pods run elsewhere. }
      - assert: size(steps.drain.blocked) == 0
        message: >-
          Pods are still on ${params.node}:
          ${steps.drain.blocked.map(b, b.namespace + "/" + b.pod + " (" + b.reason + ")").join(", ")}
        on-failure: hold
      - id: before
        title: The nodes before ${params.node} is replaced
        action: kubernetes.list
        with: { kind: Node, limit: 5000 }
        keep: { uids: 'result.items.map(n, n.uid)' }
      - id: terminate
        title: Replace the instance of ${params.node}
        action: aws.asg.replace-instance
        with: { node: "${params.node}" }
        undo: { none: A terminated instance cannot be restored. }
  - id: other
    title: Replace a Karpenter, Auto Mode, Fargate or hybrid node
    when: '!steps.survey.provisioner.endsWith("-group")'
    run: node-remove-ungrouped            # asks before it changes anything, and waits until the node is gone
    with: { node: "${params.node}", uid: "${steps.survey.uid}", provisioner: "${steps.survey.provisioner}",
            pool: '${steps.survey.pool.filter(label, label.key == "karpenter.sh/nodepool")[0].value}',
            pods: "${steps.survey.pods}", steady: "${params.steady}" }

verify:
  - id: settled
    title: A new node is Ready in place of ${params.node}
    when: steps.survey.provisioner.endsWith("-group")
    action: kubernetes.list
    with: { kind: Node, limit: 5000, labelKeys: "${steps.survey.pool.map(label, label.key)}" }
    # Not "all are Ready", nor as many as before: old Node objects linger after their instance, and
    # autoscaling and other failures take nodes away meanwhile.
    # Self-managed groups have no label that tells them apart: a new node of any of them counts.
    keep:
      fresh: >-
        result.items.filter(n, !(n.uid in steps.before.uids.orValue([]))
        && steps.survey.pool.all(label, n.labels[?label.key].orValue("") == label.value))
    until: result.fresh.exists(n, n.ready)
    status: 'new nodes of its group: ${listed(result.fresh.map(n, n.name + (n.ready ? " (Ready)" : " (NotReady)")), "none")}'
    every: 5s
    stable: ${params.steady}
    within: 20m
