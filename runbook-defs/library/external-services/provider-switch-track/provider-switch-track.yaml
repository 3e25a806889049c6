runbook: provider-switch-track
title: Track a temporary switch of provider
category: external-services
owner: "@platform-sre"
summary: >-
  Started by provider-failover. Ends when the key of the ConfigMap has another value, or the ConfigMap is gone. Until then it
  reminds the owner. It changes nothing.
target: cluster
max-duration: 365d
temporary: ${params.namespace}/${params.deployment} uses ${params.to} instead of ${params.from}
parameters:
  namespace: { type: name, description: Its namespace }
  deployment: { type: name, description: The Deployment that was switched }
  configMap: { type: name, description: The ConfigMap with the switch }
  key: { type: string, max: 253, description: Its key }
  from: { type: string, description: The earlier value }
  to: { type: string, max: 200, description: The temporary value }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("{0}/{1} still uses {2}. To go back, start provider-failover with configMap={3}, key={4}, to={5} and permanent=true.",
          params.namespace, params.deployment, params.to, params.configMap, params.key, params.from))
  inForce:
    title: Wait until it is switched back
    action: kubernetes.get
    with: { apiVersion: v1, kind: ConfigMap, namespace: "${params.namespace}", name: "${params.configMap}" }
    keep: { switched: 'string(result.?data[?params.key].orValue("")) == params.to' }
    until: "!result.switched"
    status: ${params.key} is still ${params.to}
  ended:
    finish: { outcome: done, message: "${params.key} of ${params.configMap} is no longer ${params.to}." }
