runbook: node-load-relieve
title: Find what overloads a node, and move it away
category: node
owner: "@platform-sre"
summary: >-
  Compares what the pods of a node use with what they request; this needs metrics-server. If a Deployment uses far more than it
  requests and another node has room, then after approval it cordons the node, restarts the Deployment with a rolling update, and
  uncordons the node. That buys time: its request still has to be raised, or its leak fixed. For a full disk, or load outside
  pods, it proposes node-retire.
symptoms:
  - node CPU is at 100 %
  - node is almost out of memory
  - disk of a node is filling up
  - noisy neighbour slows the pods of one node
target: cluster
lock: nodes
premise:
  - node-overloaded: { node: "${params.node}", high: "${params.high}" }
parameters:
  node: { type: name, description: "Its name, IP address or EC2 instance id" }
  resource: { type: string, default: "", pattern: "(cpu|memory|disk|io)?", description: "What the alert is about: cpu, memory, disk or io" }
  high: { type: int, default: 80, min: 10, max: 100, description: The percentage of CPU or memory from which the node is overloaded }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the Deployment must stay healthy after the move }
triggers:
  - source: any
    when: alert.failure in ["node-cpu-high", "node-memory-high", "node-disk-filling", "node-io-high"] && has(alert.object.node)
    target: ${alert.object.cluster}
    with: { node: "${alert.object.node}", resource: '${alert.failure.split("-")[1]}' }
    start: propose

preflight:
  - id: load
    title: Compare what its pods use with what they request
    action: kubernetes.node-load
    with: { node: "${params.node}", resource: "${params.resource}", high: "${params.high}" }

decide:
  - id: calm
    when: steps.load.cause == "calm"
    finish: { outcome: no-action, finding: true }
  - id: dead
    when: steps.load.cause == "not-ready"
    finish: { outcome: handed-over, finding: true, next: node-replace, with: { node: "${steps.load.node}" } }
  - id: host
    when: steps.load.cause in ["disk", "system"]
    finish: { outcome: handed-over, finding: true, next: node-retire, with: { node: "${steps.load.node}" } }
  - id: manual
    when: steps.load.deployment == ""
    finish: { outcome: handed-over, finding: true }
  - set: { app: 'steps.load.namespace + "/" + steps.load.deployment' }
  - id: finding
    when: run.mode == "diagnose"
    finish: { outcome: done, fix: "Move ${vars.app} to other nodes", finding: true, message: "This run would restart ${vars.app} on other nodes." }

protect:
  - { id: before, action: kubernetes.node-load, with: { node: "${steps.load.node}" }, keep: { cause: result.cause },
      evidence: The load before the restart }

act:
  - id: move
    title: Move ${vars.app} off ${steps.load.node}
    gate: >-
      Restart all pods of ${vars.app} with a rolling update, while ${steps.load.node} is cordoned? ${steps.load.finding.en}
    lock: workload/${steps.load.namespace}/Deployment/${steps.load.deployment}
    steps:
      - { id: cordon, title: Keep new pods off the node, action: kubernetes.cordon, with: { node: "${steps.load.node}" } }
      - id: restart
        title: Restart the Deployment
        action: kubernetes.restart
        with:
          kind: Deployment
          namespace: ${steps.load.namespace}
          name: ${steps.load.deployment}
          trial: ${min([params.steady, duration("1m")])}
        undo: { none: A restart cannot be undone. }
      - { id: uncordon, title: Let the node take pods again, action: kubernetes.uncordon, with: { node: "${steps.load.node}" },
          undo: { none: The node is as it was before the run. } }

verify:
  - id: serves
    run: workload-healthy
    with: { namespace: "${steps.load.namespace}", workload: "Deployment/${steps.load.deployment}", steady: "${params.steady}" }
  - id: after
    title: The load of the node is below ${params.high} %
    action: kubernetes.node-load
    with: { node: "${steps.load.node}", high: "${params.high}" }
    until: result.cause == "calm"
    status: ${result.finding.en}
    within: 10m
  - id: done
    finish:
      outcome: done
      verified: true                      # the load of the node is the harm, and has been measured
      message: ${vars.app} runs on other nodes. ${steps.after.finding.en} Raise its request or fix its leak, or it will overload another node.
