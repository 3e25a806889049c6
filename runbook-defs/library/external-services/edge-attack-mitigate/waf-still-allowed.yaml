block: waf-still-allowed
title: Watch whether a web ACL still allows requests of some addresses
summary: A rule that only counts looks like one that blocks. WAF's samples tell them apart.
region: ${params.region}
parameters:
  webAcl: { type: string, description: Its name }
  scope: { type: string, description: REGIONAL or CLOUDFRONT }
  addresses: { type: list, of: string, description: As CIDR blocks of one address }
  watch: { type: duration, description: How long to watch }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set:                                  # a change takes a while to reach all of WAF
      from: 'now + (params.watch >= duration("5m") ? duration("2m") : duration("0s"))'
  - { id: watch, title: Let WAF take samples, wait: "${params.watch}" }
  - set: { to: now }
  - on-failure: continue                  # the addresses stay blocked, and the caller says that it is not verified
    steps:
      - id: all
        action: aws.call
        with: { service: wafv2, operation: ListWebACLs, params: { scope: "${params.scope}", limit: 100 } }
        keep:
          id: result.webACLs.filter(a, a.name == params.webAcl).map(a, a.id).join("")
          arn: result.webACLs.filter(a, a.name == params.webAcl).map(a, a.arn).join("")
      - id: one
        when: steps.all.id.orValue("") != ""
        action: aws.call
        with: { service: wafv2, operation: GetWebACL,
                params: { name: "${params.webAcl}", id: "${steps.all.id.value()}", scope: "${params.scope}" } }
        keep: { metric: result.webACL.visibilityConfig.metricName }
      - id: since
        title: Which requests were allowed since the change?
        when: steps.one.hasValue()
        action: aws.call
        with: { service: wafv2, operation: GetSampledRequests,
                params: { webAclArn: "${steps.all.arn.value()}", ruleMetricName: "${steps.one.metric.value()}", maxItems: 500,
                          scope: "${params.scope}", timeWindow: { startTime: "${vars.from}", endTime: "${vars.to}" } } }
        keep:
          allowed: >-
            distinct(result.sampledRequests.filter(s, s.action == "ALLOW").map(s, s.request.clientIP))
            .filter(ip, ip + "/32" in params.addresses)
outputs:
  checked: steps.since.hasValue()
  allowed: steps.since.allowed.orValue([])
