block: cause-hand-over
title: Hand a cause over, with the runbook that fits it
parameters:
  finding: { type: text, max: 3201, description: The finding in English }
  findingJa: { type: text, max: 3201, description: The finding in Japanese }
  kind: { type: string, description: The kind of cause }
  action: { type: string, description: The proposed fix }
  namespace: { type: string, description: The namespace of the object }
  object: { type: string, description: Kind and name of the object }
  tool: { type: string, description: The tool that manages it; or empty }
steps:
  - set: { finding: '{"en": params.finding, "ja": params.findingJa}', name: 'params.object.split("/")[?1].orValue("")' }
  - id: release
    when: params.action == "roll-back" && params.tool == "argocd"
    finish: { outcome: handed-over, message: "${vars.finding.en}", next: release-rollback,
              with: { namespace: "${params.namespace}", workload: "${params.object}" } }
  - id: memory
    when: params.action == "raise-memory" && params.tool == "argocd"
    finish: { outcome: handed-over, message: "${vars.finding.en}", next: pod-oom-eviction-recover,
              with: { namespace: "${params.namespace}", workload: "${params.object}" } }
  - id: node
    when: params.kind == "node-down" && params.object.startsWith("Node/")
    finish: { outcome: handed-over, message: "${vars.finding.en}", next: node-replace,
              with: { node: "${vars.name}" } }
  - id: webhook
    when: params.kind == "webhook" && params.action == "set-field"
    finish: { outcome: handed-over, message: "${vars.finding.en}", next: admission-webhook-bypass,
              with: { bypass: true } }
  - id: policy
    when: params.action == "delete" && params.object.startsWith("NetworkPolicy/") && params.tool == ""
    finish: { outcome: handed-over, message: "${vars.finding.en}", next: network-policy-restore,
              with: { namespace: "${params.namespace}", policy: "${vars.name}", delete: true } }
  - id: job
    when: params.action == "rerun"
    finish: { outcome: handed-over, message: "${vars.finding.en}", next: batch-rerun,
              with: { namespace: "${params.namespace}", job: "${vars.name}" } }
  - id: byHand
    finish: { outcome: handed-over, message: "${vars.finding.en}" }
