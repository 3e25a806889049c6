runbook: edge-attack-mitigate
title: Block the addresses that flood a site
category: external-services
owner: "@platform-sre"
summary: >-
  Finds the IPv4 addresses that send a large share of the requests that an AWS WAF web ACL allows. After approval, it
  adds them to an IP set for a day and then removes them. If WAF still allows them after five minutes, it removes them
  at once and ends with "NOT contained". The web ACL needs a rule that blocks that set; the runbook
  never changes rules. Floods from many addresses, rate rules, challenges, Shield and scaling the origin need manual
  work.
symptoms:
  - DDoS attack
  - flood of requests from a few IP addresses
  - bots or scrapers overload the site
target: account
region: ${params.region}
temporary: Block of addresses in the IP set ${params.ipSet}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  webAcl: { type: string, default: "", max: 128, description: Its name; empty for the only one }
  scope: { type: string, default: REGIONAL, choices: [REGIONAL, CLOUDFRONT],
           description: CLOUDFRONT needs the region us-east-1 }
  ipSet: { type: string, default: tasuki-block, max: 128, description: The IP set that a rule of it blocks }
  share: { type: int, default: 5, min: 2, max: 100,
           description: Block an address that sends at least this percentage of the requests }
  spare: { type: list, of: string, default: [], description: Addresses that are never blocked (partners or your CDN) }
  keepFor: { type: duration, default: 24h, min: 5s, max: 7d, description: How long they stay blocked }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: cloudwatch                    # the metrics of CloudFront's web ACLs have no Region
    when: alert.labels.namespace == "AWS/WAFV2" && alert.labels.metric in ["AllowedRequests", "BlockedRequests"]
    target: ${alert.account}
    with: { webAcl: "${alert.labels.?WebACL}", scope: "${has(alert.labels.Region) ? 'REGIONAL' : 'CLOUDFRONT'}",
            alarm: "${alert.name}", region: "${alert.region}" }
    start: propose
  - source: cloudwatch
    when: alert.labels.namespace == "AWS/DDoSProtection" && alert.labels.metric == "DDoSDetected"
    target: ${alert.account}
    with: { scope: "${alert.labels.?ResourceArn.orValue('').contains(':cloudfront:') ? 'CLOUDFRONT' : 'REGIONAL'}",
            alarm: "${alert.name}", region: "${alert.region}" }
    start: propose

steps:
  # Diagnose.
  - id: traffic
    run: waf-traffic
    with: { webAcl: "${params.webAcl}", scope: "${params.scope}", ipSet: "${params.ipSet}", share: "${params.share}" }
  - set:                                  # a private address is a proxy of your own
      sources: >-
        steps.traffic.heavy.filter(ip, !(ip in params.spare) && !ip.matches(":|^(10|127|192[.]168|172[.](1[6-9]|2[0-9]|3[01]))[.]"))
  - when: size(vars.sources) == 0
    finish:
      outcome: handed-over
      message: >-
        Of ${counted(steps.traffic.sampled, "sampled request")} that ${steps.traffic.name} let through, no address that may be blocked sent
        ${params.share} % and at least 20 requests. Most requested paths: ${listed(steps.traffic.paths, "none stands out")}. Against many
        addresses add a rate rule or a challenge, first as Count. With Shield Advanced, call its response team.
  - when: steps.traffic.setId == ""
    finish:
      outcome: handed-over
      message: >-
        ${params.share} % or more come from each of ${vars.sources.join(", ")}, but no rule of ${steps.traffic.name} blocks an IP set
        ${params.ipSet}. Create the set (IPv4) and a first rule that blocks it, and start again.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Block ${vars.sources.join(", ")} for ${counted(params.keepFor.getHours(), "hour")}
      finding:
        object: ${steps.traffic.name}
        cause: >-
          These addresses each send ${params.share} % or more of the requests that ${steps.traffic.name} lets through:
          ${vars.sources.join(", ")}.
        evidence:
          - 'Most requested paths: ${listed(steps.traffic.paths, "none stands out")}.'
        advice: 'Check who owns them: a partner, a CDN or a mobile carrier belongs in "spare".'
      message: >-
        Addresses that send ${params.share} % or more of what ${steps.traffic.name} lets through: ${vars.sources.join(", ")}. Most
        requested paths: ${listed(steps.traffic.paths, "none stands out")}. It would block them for
        ${counted(params.keepFor.getHours(), "hour")}. Check who owns them: a partner, a CDN or a mobile carrier belongs in "spare".

  # One approval covers the block and its end. Other runs may add to the set meanwhile.
  - id: before
    action: aws.call
    with: { service: wafv2, operation: GetIPSet,
            params: { name: "${params.ipSet}", scope: "${params.scope}", id: "${steps.traffic.setId}" } }
    evidence: The IP set before the change
  - set: { added: 'vars.sources.map(ip, ip + "/32").filter(cidr, !(cidr in steps.before.ipSet.addresses))' }
  - assert: size(vars.added) > 0
    message: These addresses are in ${params.ipSet} already. If they still get through, an earlier rule allows them.
  - id: mitigate
    title: Block the addresses for a while
    gate: >-
      Block ${vars.added.join(", ")} for ${counted(params.keepFor.getHours(), "hour")}, wherever ${params.ipSet} is used?
      Everyone behind these addresses is locked out, including customers, if the rule of that set blocks and does not only
      count.
    lock: address/${vars.added[0]}
    steps:
      - id: add                           # WAF refuses if someone has changed the set since it was read
        title: Add them to ${params.ipSet}
        action: aws.call
        with: { service: wafv2, operation: UpdateIPSet,
                params: { name: "${params.ipSet}", scope: "${params.scope}", id: "${steps.traffic.setId}",
                          addresses: "${steps.before.ipSet.addresses + vars.added}", lockToken: "${steps.before.lockToken}",
                          description: "${optional.ofNonZeroValue(steps.before.ipSet.description)}" } }
        undo: { none: They are removed however the run ends. }
      - id: inSet
        action: aws.call
        with: { service: wafv2, operation: GetIPSet,
                params: { name: "${params.ipSet}", scope: "${params.scope}", id: "${steps.traffic.setId}" } }
        keep: { all: "vars.added.all(cidr, cidr in result.ipSet.addresses)" }
        until: result.all
        status: '${result.all ? "the set has the addresses" : "the set does not have all the addresses yet"}'
        within: 5m
      - set: { watch: 'min([params.keepFor, duration("5m")])' }
      - id: effect
        run: waf-still-allowed
        with: { webAcl: "${steps.traffic.name}", scope: "${params.scope}", addresses: "${vars.added}", watch: "${vars.watch}" }
      - id: passes
        when: size(steps.effect.allowed) > 0
        finish:
          outcome: handed-over
          message: >-
            The attack is NOT contained: ${steps.traffic.name} still allows ${steps.effect.allowed.join(", ")}, so the addresses are taken
            out of ${params.ipSet} again. Set the action of that set's rule to Block, make it the first rule, and start again.
      - { when: params.keepFor > vars.watch, wait: "${params.keepFor - vars.watch}" }
    finally:
      - id: release
        run: waf-addresses-remove
        with: { name: "${params.ipSet}", id: "${steps.traffic.setId}", scope: "${params.scope}", addresses: "${vars.added}" }
  - id: unverified
    when: "!steps.effect.checked"
    finish:
      outcome: handed-over
      message: >-
        ${vars.added.join(", ")} were in ${params.ipSet}, and are removed again. WAF's samples could not be read, so treat the attack
        as NOT contained: check the metrics AllowedRequests and BlockedRequests.
  - id: over
    finish:
      outcome: done
      message: >-
        ${vars.added.join(", ")} were blocked, and are now allowed again. WAF's samples after the change had no allowed request of
        theirs. Traffic from other addresses was NOT checked. A rate rule would stop the next flood by itself.
