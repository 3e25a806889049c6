runbook: compromised-node-isolate
title: Isolate a node that may be compromised
category: security
owner: "@platform-sre"
summary: >-
  After approval, cordons the node, protects its instance from termination, snapshots its volumes, detaches it from its Auto
  Scaling group (which starts another) and cuts it off from the network. Open connections through a NAT gateway and similar
  services go on, so it then asks a responder to end them with a network ACL. The instance keeps running for forensics. Its pods
  are not drained; Kubernetes starts them elsewhere after about five minutes, from the same images. An undo reopens the
  network only when a responder orders it. Memory capture, the node's IAM role, pods with their own security groups, and
  terminating the instance need manual work. AWS can still reclaim a Spot instance.
symptoms: [EC2 node talks to a command server, malware on a worker node, kernel module injection, node is compromised]
target: cluster
max-duration: 12h
premise:                                  # checked again after approval; if false, the run ends
  - forensic-not-isolated: { node: "${params.node}" }
parameters:
  node: { type: name, description: Its name or instance id }
  memory: { type: bool, default: false, description: Wait for a manual memory capture before the network is cut }
  lockDays: { type: int, default: 0, min: 0, max: 3650, description: The number of days for which the snapshots cannot be deleted }
triggers:
  - source: guardduty
    when: alert.name.matches(":(EC2|Runtime)/") && alert.labels.instanceId != "" && alert.labels.?pod.orValue("") == ""
    target: ${alert.clusters}
    with: { node: "${alert.labels.instanceId}" }
    start: propose
  - source: falco
    when: alert.name in ["Linux Kernel Module Injection Detected", "Netcat/Socat Remote Code Execution on Host"]
    target: ${alert.cluster}
    with: { node: "${alert.labels.node}" }
    start: propose
  - source: falco                         # any other rule, outside containers
    when: alert.labels.source == "syscall" && alert.severity in ["critical", "high", "medium"] && alert.labels.containerId == "host"
    otherwise: true
    target: ${alert.object.cluster}
    with: { node: "${alert.labels.node}" }
    start: propose

preflight:
  - { id: it, run: forensic-state, with: { node: "${params.node}" } }
  - set: { id: steps.it.id, incident: 'run.incident != "" ? run.incident : "run-" + string(int(run.started))' }
  - id: done
    when: steps.it.instance.isolated
    finish: { outcome: no-action, message: "${vars.id} is isolated already." }
  - id: pods
    action: kubernetes.list
    with: { kind: Pod, fields: "spec.nodeName=${steps.it.node}", labelKeys: [app.kubernetes.io/part-of] }
    evidence: The pods of the suspect node
    keep:
      count: size(result.items)
      namespaces: distinct(result.items.map(p, p.namespace))
      own: result.items.exists(p, "tasuki" in [p.namespace, p.labels[?"app.kubernetes.io/part-of"].orValue("")])
  - id: member
    action: aws.call
    with: { service: autoscaling, operation: DescribeAutoScalingInstances, params: { instanceIds: ["${vars.id}"] } }
    keep: { group: 'result.autoScalingInstances[?0].autoScalingGroupName.orValue("")' }
  - id: protection
    action: aws.call
    with: { service: ec2, operation: DescribeInstanceAttribute, params: { instanceId: "${vars.id}", attribute: disableApiTermination } }
    keep: { set: result.disableApiTermination.value }

decide:
  - id: notOurs
    assert: "!steps.pods.own"
    message: Tasuki itself runs on ${steps.it.node}. Treat its keys as stolen, and isolate the node manually.
  - id: autoMode                          # EC2 refuses changes to a managed instance, its interfaces and its volumes
    when: steps.it.autoMode
    finish:
      outcome: handed-over
      message: >-
        ${steps.it.node} is NOT isolated. EKS Auto Mode manages ${vars.id}, so its network and disks cannot be changed from this account.
        Cordon it, cut its pods off with compromised-workload-quarantine (namespaces: ${listed(steps.pods.namespaces, "none")}), and ask
        AWS Support for evidence before you remove it with node-retire.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Isolate ${vars.id}
      finding:
        object: ${vars.id}
        cause: ${vars.id} may be compromised.
        evidence:
          - ${vars.id} is the node ${steps.it.node}, with ${counted(steps.pods.count, "pod")}.
        advice: >-
          It would snapshot it and cut it off. An intruder there has the Secrets of those pods (namespaces:
          ${listed(steps.pods.namespaces, "none")}) and the node's role (${listed(steps.it.instance.profile, "none")}). Check
          whether this was authorized activity.

act:
  - id: contain
    gate: >-
      Cut ${steps.it.node} (${vars.id}) off from the network? Its ${counted(steps.pods.count, "pod stops", "pods stop")} serving, whatever
      their disruption budgets say, and their volumes stay attached to it. It leaves its Auto Scaling group for good. Snapshots are locked
      for ${counted(params.lockDays, "day")}. If "memory" was given, the network stays open until the memory has been captured.
      Open connections through a NAT gateway, a Network Load Balancer or PrivateLink do NOT end; you are then asked to deny them in a network ACL.
    lock: node/${steps.it.node}
    guards: [nodes-mostly-ready]
    steps:
      - { id: cordon, title: Cordon the node, action: kubernetes.cordon, with: { node: "${steps.it.node}" } }
      - id: keep                          # otherwise Karpenter or node repair ends it once it is NotReady
        title: Protect the instance from termination
        when: "!steps.it.instance.spot && !steps.protection.set"
        action: aws.call
        with: { service: ec2, operation: ModifyInstanceAttribute,
                params: { instanceId: "${vars.id}", disableApiTermination: { value: true } } }
        undo:
          - id: unkeep
            title: Lift the protection
            action: aws.call
            with: { service: ec2, operation: ModifyInstanceAttribute,
                    params: { instanceId: "${vars.id}", disableApiTermination: { value: false } } }
      - id: disks
        title: Snapshot its volumes
        action: aws.ec2.snapshot-set
        with: { instanceId: "${vars.id}", incident: "${vars.incident}", lockDays: "${params.lockDays}", awaitCompletion: false }
      - id: detach                        # a group terminates in spite of the protection
        title: Take the instance out of its group
        when: steps.member.group != ""
        action: aws.call
        with:
          service: autoscaling
          operation: DetachInstances
          params: { autoScalingGroupName: "${steps.member.group}", instanceIds: ["${vars.id}"], shouldDecrementDesiredCapacity: false }
        undo: { none: "The group has started a replacement. Drain and terminate this instance manually." }
      - id: capture
        when: params.memory
        action: people.task
        with: { text: "Capture the memory of ${vars.id} now. The network is cut when you are done.", who: ["@owner"], proof: true }
        undo: { none: The capture stays as evidence. }
      - id: isolate
        title: Cut the instance off, and end its direct connections
        action: aws.ec2.isolate-instance
        with: { instanceId: "${vars.id}", cutConnections: true }

verify:
  - id: alone
    title: Each interface has only the isolation security group
    action: aws.call
    with: { service: ec2, operation: DescribeNetworkInterfaces, complete: true,
            params: { filters: [{ name: attachment.instance-id, values: ["${vars.id}"] }] } }
    keep:
      open: size(result.networkInterfaces.filter(n, n.groups.exists(g, !g.groupName.startsWith("tasuki-isolation-"))))
      subnets: distinct(result.networkInterfaces.map(n, n.subnetId))
    until: result.open == 0 && size(result.subnets) > 0
    give-up: { when: size(result.subnets) == 0, message: "EC2 lists no interface of ${vars.id}. Check whether it was terminated." }
    status: 'interfaces with another security group: ${result.open}'
    every: 5s
    within: 5m
  - { id: connections, run: forensic-connections, with: { instance: "${vars.id}", subnets: "${steps.alone.subnets}" } }
  - id: contained
    finish:
      outcome: done
      message: >-
        ${vars.id} is isolated, and a responder has checked that its traffic has stopped.
        It will turn NotReady: approve no node-replace for it. Its credentials still work elsewhere: use
        compromised-identity-contain for its role, and rotate the Secrets of its pods in ${listed(steps.pods.namespaces, "no namespace")}.
