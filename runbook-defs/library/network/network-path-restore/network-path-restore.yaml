runbook: network-path-restore
title: Restore a network rule that was removed or changed
category: network
owner: "@platform-sre"
summary: >-
  Compares one security group, network ACL or route table with what AWS Config recorded when it worked. With an approval
  for each rule, it restores what is missing, and then removes new deny entries from an ACL. Other new rules stay. Denying
  a request also undoes the earlier rules; security group rules are undone only when a responder orders it. With "between"
  it ends with a paid Reachability Analyzer analysis, without approval. To find the resource that blocks a path, use
  network-path-diagnose. For NetworkPolicies, use network-policy-restore.
symptoms: [connections time out after a change, security group rule was removed, route is missing, network ACL blocks traffic]
# Changes: single rules of that one resource, by the block for its kind. It removes nothing but new deny entries of an ACL.
# Asks:    before each rule.
# Refuses: a "goodAt" older than maxAge; a resource without a record in AWS Config; more than maxRules rules; a security group
#          rule that opens another port than TCP 80 or 443 to the internet. It ends without a change if no rule is lost.
target: account
region: ${params.region}
max-duration: 45m                         # waits, holds and waiting for responders do not count
lock: network/${params.resource}
premise:                                  # checked again after approval; if false, the run ends
  - network-drifted: { resource: "${params.resource}", goodAt: "${params.goodAt}", only: "${params.only}" }
parameters:
  resource: { type: string, pattern: "(sg|acl|rtb)-[0-9a-f]{8,17}", description: "The group, ACL or route table" }
  goodAt: { type: timestamp, description: A recent time at which the path worked }
  only: { type: string, default: "", max: 100, description: Only rules that contain this text such as a port }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
  port: { type: int, default: 443, min: 1, max: 65535, description: The TCP port for the two checks at the end }
  host: { type: string, optional: true, description: "The host that the worker, or else the caller in from, must reach at the end" }
  from: { type: string, default: "", pattern: "([A-Z][A-Za-z]+/[-a-z0-9.]+)?",
          description: "A workload such as Deployment/api, whose pod tests the host before and after the change" }
  cluster: { type: cluster, optional: true, description: The cluster of that workload }
  namespace: { type: name, default: default, description: Its namespace }
  between: { type: list, of: string, default: [], max: 2,
             description: Source and destination (instances or interfaces) for Reachability Analyzer }
limits:
  maxAge: { type: duration, default: 7d, min: 1h, max: 90d, description: How old the state that it restores may be }
  maxRules: { type: int, default: 10, min: 1, max: 30, description: The most rules that one run restores }
triggers:
  - source: eventbridge                   # not calls that failed, nor Tasuki's own
    when: >-
      alert.labels.eventName in ["RevokeSecurityGroupIngress", "RevokeSecurityGroupEgress", "ModifySecurityGroupRules",
      "DeleteRoute", "ReplaceRoute", "CreateNetworkAclEntry", "ReplaceNetworkAclEntry", "DeleteNetworkAclEntry"]
      && alert.labels.eventSource == "ec2.amazonaws.com" && !has(alert.detail.errorCode)
      && !alert.detail.?userIdentity.?sessionContext.?sourceIdentity.orValue("").startsWith("approved-by=")
    target: ${alert.account}
    with:
      resource: >-
        ${cel.bind(call, alert.detail.requestParameters,
        call.?groupId.or(call.?routeTableId).or(call.?networkAclId).or(call.?ModifySecurityGroupRulesRequest.?GroupId).orValue(""))}
      goodAt: ${timestamp(string(alert.detail.eventTime)) - duration("1m")}
      region: ${alert.region}
    start: propose

preflight:
  - assert: params.goodAt <= run.started && params.goodAt >= run.started - limits.maxAge
    message: ${params.goodAt} is not within the last ${limits.maxAge}.
  - assert: size(params.between) != 1
    message: Set "between" to both a source and a destination.
  - id: caller
    assert: params.from == "" || (params.cluster.hasValue() && params.host.hasValue())
    message: A test from a pod needs "cluster" and "host".
  # Each rule is one line. Group: in|out PROTOCOL FROM-PORT TO-PORT PEER. Route: DESTINATION TARGET.
  # ACL: in|out NUMBER allow|deny PROTOCOL FROM-PORT TO-PORT NETWORK.
  - id: drift
    action: aws.ec2.rule-drift
    with: { resource: "${params.resource}", goodAt: "${params.goodAt}", only: "${params.only}" }
  - { id: changes, run: recent-changes,
      with: { resource: "${params.resource}", window: "${limits.maxAge}" } }

decide:
  - assert: steps.drift.recorded
    message: >-
      AWS Config cannot be read, or has no record of ${params.resource} at ${params.goodAt}. Restore it manually from
      CloudTrail; its last change: ${steps.changes.inWords.en}.
  - set:
      rules: steps.drift.lost + steps.drift.denials    # adding comes before removing
      fromInternet: >-                    # networks of /6 or wider; an ACL has no state, and needs such entries for answers
        params.resource.startsWith("sg-") ? steps.drift.lost.filter(rule, rule.matches("^in .*/[0-6]$")) : []
  - set: { wideOpen: 'vars.fromInternet.filter(rule, !rule.matches("^in tcp (80 80|443 443) "))' }
  - when: size(vars.rules) == 0
    finish:
      outcome: no-action
      message: >-
        ${params.resource} has lost no rule since ${params.goodAt}. New rules: ${steps.drift.addedInWords.en}. Check the
        other end of the path, gateways and NetworkPolicies (network-policy-restore).
  - assert: size(vars.wideOpen) == 0
    message: >-
      ${params.resource} has lost ${steps.drift.lostInWords.en}. Tasuki opens only ports 80 and 443 to the internet,
      so not "${vars.wideOpen.join(", ")}". Choose other rules with "only".
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore the rules of ${params.resource}
      finding:
        object: ${params.resource}
        cause: The network rules of ${params.resource} have changed, and block traffic that was allowed at ${params.goodAt}.
        evidence:
          - 'Lost rules: ${steps.drift.lostInWords.en}.'
          - 'New rules: ${steps.drift.addedInWords.en}.'
          - 'Last change: ${steps.changes.inWords.en}.'
        advice: Check whether that change was intended.
      message: >-
        Since ${params.goodAt}, ${params.resource} has lost ${steps.drift.lostInWords.en}. New rules:
        ${steps.drift.addedInWords.en}. It would put back what is lost and remove new denials. Check whether that was
        intended. Last change: ${steps.changes.inWords.en}.
  - assert: size(vars.rules) <= limits.maxRules
    message: ${size(vars.rules)} rules differ, and a run restores ${limits.maxRules} at most. Choose some with "only".

protect:
  - id: record
    action: aws.call
    with:
      service: cloudtrail
      operation: LookupEvents
      params:
        startTime: ${params.goodAt}
        lookupAttributes: [ { attributeKey: ResourceName, attributeValue: "${params.resource}" } ]
    evidence: Who changed ${params.resource}, and how
    keep: { count: size(result.events) }
  - id: earlier
    title: Test the connection before the change
    when: params.from != ""
    target: ${params.cluster.value()}
    run: connection-test
    with: { namespace: "${params.namespace}", from: "${params.from}", to: "${params.host.value()}:${params.port}" }

act:
  - id: each                              # each of these blocks needs approval, and can be undone
    foreach: { in: vars.rules, as: rule, max: "${limits.maxRules}" }
    steps:
      - id: permission
        when: params.resource.startsWith("sg-")
        run: security-rule-restore
        with: { group: "${params.resource}", rule: "${rule}", change: "${steps.changes.inWords.en}" }
      - id: entry
        when: params.resource.startsWith("acl-")
        run: acl-entry-restore
        with: { acl: "${params.resource}", rule: "${rule}", present: "${steps.drift.present}",
                change: "${steps.changes.inWords.en}" }
      - id: route
        when: params.resource.startsWith("rtb-")
        run: route-restore
        with: { table: "${params.resource}", rule: "${rule}", present: "${steps.drift.present}",
                change: "${steps.changes.inWords.en}" }

verify:
  - wait: 5s                              # EC2 shows a change a moment late
  - id: after
    action: aws.ec2.rule-drift
    with: { resource: "${params.resource}", goodAt: "${params.goodAt}", only: "${params.only}" }
  - id: restored
    assert: steps.drift.lost.all(r, r in steps.after.present) && !steps.drift.denials.exists(r, r in steps.after.present)
    message: ${params.resource} still differs. Look for an automation that changes it back.
    on-failure: hold
  - id: analyzer
    when: size(params.between) == 2
    run: path-reachable
    with: { source: "${params.between[0]}", destination: "${params.between[1]}", port: "${params.port}" }
  - when: "!steps.analyzer.open.orValue(true)"
    finish: { outcome: handed-over,
              message: "The rules are back, but the path is not: ${steps.analyzer.why.orValue('')}" }
  - id: later
    title: Test the connection after the change
    when: params.from != ""
    target: ${params.cluster.value()}
    run: connection-test
    with: { namespace: "${params.namespace}", from: "${params.from}", to: "${params.host.value()}:${params.port}", await: open }
  - id: stillBlocked
    when: steps.later.blocked.orValue(false)
    finish: { outcome: handed-over, message: "The rules are back. ${steps.later.summary.value().en} Use network-path-diagnose to see what else blocks." }
  - id: fromPod
    when: params.from != ""
    finish:
      outcome: done
      verified: ${steps.earlier.blocked.orValue(false) && steps.later.connects.orValue(false)}
      message: >-
        ${params.resource} has its rules back. Before: ${steps.earlier.summary.value().en} Now: ${steps.later.summary.value().en}
        If code manages the rules, fix the code too.
  - id: connects
    when: params.host.hasValue()
    action: tcp.probe
    with: { host: "${params.host.value()}", port: "${params.port}" }
    until: result.ok
    status: '${result.ok ? "a connection succeeds" : "no connection: " + result.error}'
    within: 5m
  - finish:
      outcome: done
      message: >-
        ${params.resource} has its rules back.${!params.host.hasValue() ? " No connection was tested." : ""}
        If code manages it, fix the code, or its next run removes them again. Restart clients that still hang on dead connections.
