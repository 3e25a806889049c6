block: waf-traffic
title: Find the sources of the requests that a web ACL allows
summary: Reads 200 samples of the last 15 minutes, of requests that got the default action.
region: ${params.region}
parameters:
  webAcl: { type: string, description: Its name; empty for the only one }
  scope: { type: string, description: REGIONAL or CLOUDFRONT }
  ipSet: { type: string, description: The IP set that a rule should block }
  share: { type: int, description: List an address that sends at least this percentage }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: acls
    action: aws.call
    with: { service: wafv2, operation: ListWebACLs,
            params: { scope: "${params.scope}", limit: 100 } }
    keep:
      names: result.webACLs.map(a, a.name)
      found: result.webACLs.filter(a, params.webAcl in ["", a.name]).map(a, [a.name, a.id, a.arn])
  - assert: size(steps.acls.found) == 1
    message: Give one of the web ACLs of this scope and region as webAcl (${listed(steps.acls.names, "there is none")}).
  - id: acl
    action: aws.call
    with: { service: wafv2, operation: GetWebACL,
            params: { name: "${steps.acls.found[0][0]}", id: "${steps.acls.found[0][1]}", scope: "${params.scope}" } }
    keep:                                 # an empty action looks like an absent one: Count cannot be told from Block
      metric: result.webACL.visibilityConfig.metricName
      setId: >-
        result.webACL.rules.map(r, r.statement.ipSetReferenceStatement.arn)
        .filter(arn, arn.contains("/ipset/" + params.ipSet + "/")).map(arn, arn.substring(arn.lastIndexOf("/") + 1))[?0].orValue("")
  - id: samples
    action: aws.call
    with: { service: wafv2, operation: GetSampledRequests,
            params: { webAclArn: "${steps.acls.found[0][2]}", ruleMetricName: "${steps.acl.metric}",
                      scope: "${params.scope}", maxItems: 200,
                      timeWindow: { startTime: "${run.started - duration('15m')}", endTime: "${run.started}" } } }
    keep:                                 # not their headers, which hold cookies and tokens; a sample stands for `weight` requests
      total: sum(result.sampledRequests.filter(s, s.action == "ALLOW").map(s, s.weight))
      heavy: >-
        [result.sampledRequests.filter(s, s.action == "ALLOW")].map(passed, [sum(passed.map(s, s.weight))].map(total,
        distinct(passed.map(s, s.request.clientIP)).filter(ip,
        sum(passed.filter(s, s.request.clientIP == ip).map(s, s.weight)) * 100 >= max([params.share * total, 2000])))[0])[0]
      paths: >-
        [result.sampledRequests.map(s, s.request.uri.split("?")[0])].map(paths, distinct(paths)
        .filter(path, size(path) <= 100 && size(paths.filter(p, p == path)) * 10 >= size(paths)))[0]
  - id: unsampled
    when: steps.samples.total == 0
    finish:
      outcome: handed-over
      message: >-
        WAF has no sample of a request that ${steps.acls.found[0][0]} allowed in the last 15 minutes, so Tasuki cannot tell where
        requests come from. Check whether sampling is on, and whether a rule allows them before the default action.
outputs:
  name: steps.acls.found[0][0]
  setId: steps.acl.setId                   # empty if no rule refers to the set
  sampled: steps.samples.total
  heavy: steps.samples.heavy
  paths: steps.samples.paths
