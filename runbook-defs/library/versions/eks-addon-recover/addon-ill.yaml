guard: addon-ill
title: The add-on is still not ACTIVE, or has another version than the one asked for
parameters:
  addon: { type: string, description: Its name }
  version: { type: string, description: The version asked for; may be empty }
steps:
  - id: latest
    action: aws.call
    with: { service: eks, operation: DescribeAddon, params: { addonName: "${params.addon}", clusterName: "${target.eks}" } }
    keep: { unhealthy: 'result.addon.status != "ACTIVE" || !(params.version in ["", result.addon.addonVersion])' }
  - { id: ill, assert: steps.latest.unhealthy, message: "${params.addon} is ACTIVE again." }
