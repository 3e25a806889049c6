runbook: network-path-diagnose
title: Find the rule or route that blocks a connection
category: network
owner: "@platform-sre"
summary: >-
  Given a source, a destination and a port, it follows an IPv4 connection and its answers through the security groups, network ACLs
  and route tables of both ends. It names what blocks, with its last change in CloudTrail, and proposes network-path-restore. If
  nothing blocks at the ends, a run in execute mode also asks Reachability Analyzer, which sees gateways and firewalls and costs a
  fee; it goes on without it if the change role may not. It changes no rule. IPv6 needs manual work; for NetworkPolicies, use
  network-policy-restore with "from" and "to".
symptoms: [one host cannot reach the port of another, unknown which security group or ACL blocks]
target: account
region: ${params.region}
max-duration: 30m
parameters:
  source: { type: string, pattern: "(i|eni)-[0-9a-f]{8,17}|[0-9]{1,3}([.][0-9]{1,3}){3}",
            description: "The instance, network interface or address that connects, such as a pod's" }
  destination: { type: string, pattern: "(i|eni)-[0-9a-f]{8,17}|[0-9]{1,3}([.][0-9]{1,3}){3}", description: The one that listens }
  port: { type: int, min: 1, max: 65535, description: The port of the destination }
  protocol: { type: string, default: tcp, choices: [tcp, udp], description: The protocol }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

preflight:
  - id: path
    action: aws.ec2.trace-path
    with: { source: "${params.source}", destination: "${params.destination}", port: "${params.port}", protocol: "${params.protocol}" }
  - id: analyzer
    when: run.mode == "execute" && size(steps.path.resources) == 0 && size(steps.path.interfaces) == 2
    run: path-reachable
    with: { source: "${steps.path.interfaces[0]}", destination: "${steps.path.interfaces[1]}", addresses: "${steps.path.addresses}",
            port: "${params.port}", protocol: "${params.protocol}", required: false }
  - id: each
    title: Who has changed what blocks?
    foreach: { in: "steps.path.resources + steps.analyzer.blockers.orValue([])", as: resource }
    steps:
      - { id: history, run: recent-changes, with: { resource: "${resource}", window: 7d } }

decide:
  - set:                                  # TIME OPERATION (USER) RESOURCE, of the calls that can close a path
      changes: >-
        flatten(steps.each.map(e, e.steps.history.changes.orValue([]).filter(c, !c.matches("^[^ ]+ (Authorize|[^ ]*(Tags|Descriptions))"))
        .map(c, c + " " + e.item)))
  - id: beyond
    when: steps.analyzer.asked.orValue(false) && !steps.analyzer.open.orValue(false)
    finish:
      outcome: handed-over
      finding:
        object: ${listed(steps.analyzer.blockers.value(), params.destination)}
        cause: 'Reachability Analyzer finds the path blocked at ${listed(steps.analyzer.blockers.value(), "an unnamed place")}: ${steps.analyzer.why.value()}.'
        evidence: ['Last change: ${listed(max([""] + vars.changes), "none could be read")}.']
        advice: Check whether that was intended. The whole analysis is in the evidence of this run.
  - id: open
    when: size(steps.path.resources) == 0
    finish:
      outcome: handed-over
      message: >-
        ${steps.path.cause.en} ${steps.path.more.en} ${steps.analyzer.asked.orValue(false) ? "Reachability Analyzer finds it open too."
        : "Reachability Analyzer gave no answer; it needs execute mode, its rights, and both ends in this account and region."}
        Check that the destination listens, its firewall, and NetworkPolicies (network-policy-restore).
  - id: unexplained
    when: size(vars.changes) == 0
    finish:
      outcome: handed-over
      finding:
        object: ${steps.path.resources[0]}
        cause: ${steps.path.cause.en}
        evidence: ["${steps.path.more.en}"]
        advice: No change that explains it could be read from the last seven days of CloudTrail. Check whether this path was ever open.
  - set: { change: max(vars.changes) }
  - set: { resource: 'vars.change.substring(vars.change.lastIndexOf(" ") + 1)' }
  - id: blocked
    finish:
      outcome: handed-over
      fix: Restore the rules of ${vars.resource}
      finding:
        object: ${vars.resource}
        cause: ${steps.path.cause.en}
        evidence: ["Last change: ${vars.change}.", "${steps.path.more.en}"]
        advice: Check whether that change was intended.
      next: network-path-restore
      with: { resource: "${vars.resource}", goodAt: '${timestamp(vars.change.split(" ")[0]) - duration("1m")}', port: "${params.port}" }
