runbook: node-retire
title: Retire a node that still works
category: node
owner: "@platform-sre"
summary: >-
  For a node that flaps or fills its disk, or that AWS will retire or reclaim as Spot. After approval, drains it and terminates its
  instance. A self-managed group with room starts the new node first. With logBucket it saves the node's logs before asking for approval.
symptoms: [node flaps, kubelet is slow, node disk is full, instance retirement is scheduled, Spot interruption]
target: cluster
premise:                                  # checked again after approval; if false, the run ends
  - node-still-there: { node: "${params.node}" }
parameters:
  node: { type: string, pattern: "[-a-z0-9.:]{1,253}", description: "Name, instance id or IP address of the node" }
  surge: { type: bool, default: true, description: "Start the new node before the drain, where that is possible" }
  logBucket: { type: string, default: "", max: 63, description: The bucket for logs from the EKS node monitoring agent; empty saves no logs }
  steady: { type: duration, default: 5m, min: 5s, max: 30m, description: How long the new node must have been Ready }
triggers:
  - source: any
    when: alert.failure in ["node-unstable", "node-disk-full"]
    target: ${alert.object.cluster}
    with: { node: "${alert.object.node}" }
    start: propose
  - source: health
    when: alert.name in ["AWS_EC2_INSTANCE_RETIREMENT_SCHEDULED", "AWS_EC2_PERSISTENT_INSTANCE_RETIREMENT_SCHEDULED"]
    target: ${alert.clusters}
    with: { node: "${alert.labels.entity}" }
    start: propose
  - source: eventbridge                   # a warning leaves two minutes, too few to start a new node first
    when: alert.name in ["EC2 Spot Instance Interruption Warning", "EC2 Instance Rebalance Recommendation"]
    target: ${alert.clusters}
    with: { node: '${alert.detail["instance-id"]}', surge: '${!alert.name.endsWith("Warning")}' }
    start: propose

preflight:
  - id: found
    title: Find ${params.node}
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { name: "result.items.filter(n, params.node in [n.name, n.instanceId] + n.addresses).map(n, n.name)[?0].orValue('')" }
  - id: stranger
    when: steps.found.name == ""
    finish: { outcome: no-action, message: "${params.node} is not a node of ${target.name}." }
  - { id: survey, title: Check the node, run: node-survey, with: { node: "${steps.found.name}" } }
  - id: group
    title: Does its Auto Scaling group have room for one more?
    when: params.surge && steps.survey.provisioner == "auto-scaling-group"   # EKS owns the size of a managed one
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingGroups, complete: true, limit: 1000 }
    keep:
      roomy: >-
        result.autoScalingGroups
        .filter(g, g.desiredCapacity < g.maxSize && g.instances.exists(i, i.instanceId == steps.survey.instance))
        .map(g, {"name": g.autoScalingGroupName, "size": g.desiredCapacity})

decide:
  - set: { node: steps.found.name, roomy: "steps.group.roomy.orValue([])" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Retire the node ${vars.node}
      message: >-
        ${vars.node} (${steps.survey.kindInWords.en}): ${steps.survey.conditionsInWords.en}. It would ${size(vars.roomy) > 0 ?
        "start a new node first, " : ""}evict ${counted(steps.survey.pods, "pod")} and remove the node. Pods that may block the
        drain or lose data: ${steps.survey.obstaclesInWords.en}. Check the node's events.

protect:
  - id: events
    title: Keep the events of the node
    action: kubernetes.events
    with: { kind: Node, name: "${vars.node}" }
    evidence: Events of the node
    on-failure: continue                  # an installation may have no store for evidence
  - { id: logs, title: Save the logs of the node, when: params.logBucket != "", action: kubernetes.node-logs,
      with: { node: "${vars.node}", bucket: "${params.logBucket}", prefix: tasuki/ } }
  - { id: saved, assert: steps.logs.ok.orValue(true), on-failure: hold,
      message: 'Not all logs were saved: ${steps.logs.message.orValue("")}. Retry, or start again without logBucket.' }

act:
  - id: retire
    title: Retire a node of an Auto Scaling group
    when: steps.survey.provisioner.endsWith("-group")
    lock: [nodes, "node/${vars.node}"]    # one node at a time
    gate: Drain ${vars.node} (${counted(steps.survey.pods, "pod")}) and terminate its instance?
    guards: [nodes-mostly-ready]
    steps:
      - set: { began: now }
      - id: ahead
        title: Start the new node first
        foreach: { in: vars.roomy, as: own, max: 1 }
        steps:
          - id: grow
            title: One more instance in the group
            guards:                       # otherwise the size that was read before the approval might shrink it
              - group-same-size: { group: "${own.name}", size: "${own.size}" }
            action: aws.call
            with:
              service: autoscaling
              operation: SetDesiredCapacity
              params: { autoScalingGroupName: "${own.name}", desiredCapacity: "${own.size + 1}" }
            undo: { none: "The extra node stays, because reducing the size would terminate a node without a drain." }
          - id: joined                    # no label tells self-managed groups apart: a node of any of them counts
            title: The new node is Ready
            action: kubernetes.list
            with: { kind: Node, limit: 5000, labelKeys: "${steps.survey.pool.map(label, label.key)}" }
            keep:
              there: >-
                result.items.exists(n, n.ready && n.created > vars.began - duration('1s')
                && steps.survey.pool.all(label, n.labels[?label.key].orValue("") == label.value))
            until: result.there
            status: '${result.there ? "a new node of its group is Ready" : "no new node of its group is Ready"}'
            every: 5s
            within: 15m
      - { id: drain, title: Move the pods away, run: node-evacuate, with: { node: "${vars.node}" } }
      - id: terminate
        title: Terminate the instance
        action: aws.asg.replace-instance
        with: { node: "${vars.node}", decrement: "${size(vars.roomy) > 0}" }
        undo: { none: The instance is gone. }
      - id: settled
        title: A new node stays Ready
        action: kubernetes.list
        with: { kind: Node, limit: 5000, labelKeys: "${steps.survey.pool.map(label, label.key)}" }
        keep:
          there: >-
            result.items.exists(n, n.ready && n.created > vars.began - duration('1s')
            && steps.survey.pool.all(label, n.labels[?label.key].orValue("") == label.value))
        until: result.there
        status: '${result.there ? "a new node of its group is Ready" : "no new node of its group is Ready"}'
        every: 5s
        stable: ${params.steady}
        within: 45m
  - id: other
    title: Retire a Karpenter, Auto Mode, Fargate or hybrid node
    when: '!steps.survey.provisioner.endsWith("-group")'
    lock: [nodes, "node/${vars.node}"]
    run: node-remove-ungrouped
    with: { node: "${vars.node}", uid: "${steps.survey.uid}", provisioner: "${steps.survey.provisioner}",
            pool: '${steps.survey.pool.filter(label, label.key == "karpenter.sh/nodepool")[0].value}',
            pods: "${steps.survey.pods}", steady: "${params.steady}" }
