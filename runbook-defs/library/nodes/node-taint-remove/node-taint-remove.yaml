runbook: node-taint-remove
title: Remove the out-of-service taint from a repaired node
category: node
owner: "@platform-sre"
summary: >-
  Started by node-taint-track once the node has been Ready for 30 minutes. If no volume is attached to the node, it removes the
  taint of node-volumes-release after two approvals, and keeps all others. It changes nothing if the node's taints change during
  the approval. Pods do not move back, and a cordon stays.
symptoms: [the out-of-service taint is left after a repair]
target: cluster
premise:                                  # checked again after approval; if false, the run ends
  - node-is-repaired: { node: "${params.node}", steady: "${params.steady}" }
parameters:
  node: { type: name, description: The node with the taint }
  steady: { type: duration, default: 30m, min: 0s, max: 1d, description: How long the node must have been Ready }

preflight:
  - id: before
    title: Read the taints of the node
    action: kubernetes.get
    with: { apiVersion: v1, kind: Node, name: "${params.node}" }
    keep: { taints: "result.?spec.?taints.orValue([])" }
    evidence: The node before its taint is removed

decide:
  - set:
      others: >-
        steps.before.taints.filter(t, t.key != "node.kubernetes.io/out-of-service" || t.effect != "NoExecute"
        || t.?value.orValue("") != "nodeshutdown")
  - id: over
    when: size(vars.others) == size(steps.before.taints)
    finish: { outcome: no-action, message: "${params.node} does not have the taint that node-volumes-release sets." }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: ${params.node} is marked out of service. If it is steadily Ready and has no volume attached, this run would remove the taint.

act:
  - id: request                           # nobody expects this approval request, so it holds no lock, and ends before the next one
    title: Ask for approval, for six days at most
    timeout: 6d
    on-timeout: undo
    steps:
      - id: untaint
        title: Remove the out-of-service taint from ${params.node}
        gate: ${params.node} is Ready again, and no volume is attached to it. Remove its out-of-service taint, so that pods may run on it again?
        steps:
          - id: remove                # kubernetes.untaint-node takes back only a taint of its own run
            title: Remove the out-of-service taint from ${params.node}
            lock: node/${params.node}
            action: kubernetes.set-field
            with: { kind: Node, name: "${params.node}", field: /spec/taints, from: "${toJson(steps.before.taints)}",
                    to: '${size(vars.others) == 0 ? "" : toJson(vars.others)}' }
            undo: { none: "On a node that runs, the taint would detach volumes that are in use. Cordon the node instead." }
            on-failure: undo

verify:
  - id: serves
    title: The node is Ready without the taint
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    keep: { ready: result.ready, tainted: '"node.kubernetes.io/out-of-service=nodeshutdown:NoExecute" in result.taints' }
    until: result.ready && !result.tainted
    status: '${result.tainted ? "the node still has the taint" : "the node is not Ready"}'
    every: 5s
    within: 5m
  - id: restored
    finish: { outcome: done, message: "${params.node} is Ready, and no longer marked out of service." }
