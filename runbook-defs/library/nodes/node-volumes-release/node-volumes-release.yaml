runbook: node-volumes-release
title: Free the pods and volumes of a node that is switched off
category: node
owner: "@platform-sre"
summary: >-
  Pods of a StatefulSet stay Terminating on a dead node and keep their volumes. Once EC2 confirms that the instance is
  off, the runbook asks for approval and marks the node out of service, so that the pods start elsewhere. The taint
  stays: remove it before the machine is used again.
symptoms: [pod stuck Terminating on a dead node, Multi-Attach error, instance is stopped]
target: cluster
lock: node/${params.node}
premise:                                  # checked again after approval; if false, the run ends
  - node-not-ready: { node: "${params.node}" }
parameters:
  node: { type: name, description: The dead node }

preflight:
  - id: node
    title: Which instance is behind ${params.node}?
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
  - assert: steps.node.instanceId != ""
    message: ${params.node} is not an EC2 instance, so you must confirm manually that it is off.
  - id: power
    title: Is the instance off?
    action: aws.call
    with: { service: ec2, operation: DescribeInstances, params: { instanceIds: ["${steps.node.instanceId}"] } }
    keep: { is: "flatten(result.reservations.map(r, r.instances.map(i, i.state.name)))[?0].orValue('unknown')" }
  - assert: steps.power.is in ["stopped", "terminated"]
    message: >-
      ${steps.node.instanceId} is ${steps.power.is}. If its pods started elsewhere now, a volume could get
      two writers. Stop the instance first, or use node-replace.

decide:
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Free the pods and volumes of ${params.node}
      finding:
        object: Node/${params.node}
        cause: ${steps.node.instanceId} of ${params.node} is ${steps.power.is}.
        advice: >-
          It would mark the node out of service, which deletes its pods and detaches their volumes. Check who stopped it, and
          whether another node in ${steps.node.zone} has room.

protect:
  - id: record
    title: Keep a record of the pods on the node
    action: kubernetes.list
    with: { kind: Pod, fields: "spec.nodeName=${params.node}" }
    keep: { count: size(result.items) }
    evidence: Pods of the dead node
    on-failure: continue                  # an installation may have no store for evidence

act:
  - id: taint
    title: Mark ${params.node} out of service
    gate: ${steps.node.instanceId} is ${steps.power.is}. Delete the pods of ${params.node} and detach their volumes?
    guards:
      - instance-is-off: { instance: "${steps.node.instanceId}" }
    action: kubernetes.taint-node
    with: { node: "${params.node}", key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute"
    run: node-taint-track
    wait: false
    with: { node: "${params.node}" }
    on-failure: continue

verify:
  - id: detached
    title: No volume is attached to ${params.node}
    action: kubernetes.list
    with: { kind: VolumeAttachment, limit: 5000 }
    keep: { left: "size(result.items.filter(a, a.nodeName == params.node))" }
    until: result.left == 0
    status: 'volumes that are still attached: ${result.left}'
    every: 10s
    within: 10m
  - id: verified
    finish:
      outcome: done
      verified: false
      message: >-
        No volume is attached to ${params.node}. Whether its pods have started elsewhere was NOT checked. Remove the taint before the
        machine is used again.
