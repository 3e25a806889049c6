guard: provider-still-down
title: The provider in use still fails, and nobody has switched
parameters:
  namespace: { type: name, description: Its namespace }
  configMap: { type: name, description: The ConfigMap with the switch }
  key: { type: string, description: The key that names the provider }
  to: { type: string, description: Its value for the other provider }
  url: { type: string, description: The health URL of the provider in use; empty skips the check }
steps:
  - id: setting
    action: kubernetes.get
    with: { apiVersion: v1, kind: ConfigMap, namespace: "${params.namespace}", name: "${params.configMap}" }
    keep: { value: 'string(result.?data[?params.key].orValue(""))' }
  - { id: same, assert: steps.setting.value != params.to, message: "${params.key} is ${params.to} already." }
  - { id: health, when: 'params.url != ""', action: http.probe, with: { url: "${params.url}" }, keep: { ok: result.ok } }
  - { id: down, assert: "!steps.health.ok.orValue(false)", message: The provider in use answers again. }
