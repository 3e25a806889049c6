block: waf-addresses-remove
title: Remove addresses from an AWS WAF IP set, and keep the others
region: ${params.region}
parameters:
  name: { type: string, description: Name of the set }
  id: { type: string, description: Its id }
  scope: { type: string, description: REGIONAL or CLOUDFRONT }
  addresses: { type: list, of: string, description: The networks to remove }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: latest
    action: aws.call
    with: { service: wafv2, operation: GetIPSet,
            params: { name: "${params.name}", scope: "${params.scope}", id: "${params.id}" } }
  - id: remove
    when: params.addresses.exists(cidr, cidr in steps.latest.ipSet.addresses)
    title: Remove ${params.addresses.join(", ")}
    action: aws.call
    with: { service: wafv2, operation: UpdateIPSet,
            params: { name: "${params.name}", scope: "${params.scope}", id: "${params.id}",
                      addresses: "${steps.latest.ipSet.addresses.filter(cidr, !(cidr in params.addresses))}",
                      description: "${optional.ofNonZeroValue(steps.latest.ipSet.description)}",
                      lockToken: "${steps.latest.lockToken}" } }
    undo: { none: They were allowed before the run. }
