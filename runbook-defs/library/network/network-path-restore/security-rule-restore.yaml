block: security-rule-restore
title: Restore a security group rule after approval
parameters:
  group: { type: string, description: Its id }
  rule: { type: string, description: A line of network-drift }
  change: { type: string, description: Who changed it last; approvers see it }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set: { words: 'params.rule.split(" ")', peer: '[params.rule.split(" ")[4]]' }
  - set:
      permissions: >-
        compact([{"ipProtocol": vars.words[1], "fromPort": int(vars.words[2]), "toPort": int(vars.words[3]),
        "ipRanges": vars.peer.filter(p, p.contains(".")).map(p, {"cidrIp": p}),
        "ipv6Ranges": vars.peer.filter(p, p.contains(":")).map(p, {"cidrIpv6": p}),
        "prefixListIds": vars.peer.filter(p, p.startsWith("pl-")).map(p, {"prefixListId": p}),
        "userIdGroupPairs": vars.peer.filter(p, p.startsWith("sg-")).map(p, {"groupId": p})}],
        vars.words[1] in ["tcp", "udp", "icmp", "icmpv6", "58"] ? [] : ["fromPort", "toPort"])
  - id: inbound                           # undo: revoked again, when a responder orders it
    title: Allow ${params.rule}
    when: vars.words[0] == "in"
    gate: 'Allow "${params.rule}" in ${params.group} again? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: AuthorizeSecurityGroupIngress, region: "${params.region}",
            params: { groupId: "${params.group}", ipPermissions: "${vars.permissions}" } }
  - id: outbound
    title: Allow ${params.rule}
    when: vars.words[0] == "out"
    gate: 'Allow "${params.rule}" in ${params.group} again? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: AuthorizeSecurityGroupEgress, region: "${params.region}",
            params: { groupId: "${params.group}", ipPermissions: "${vars.permissions}" } }
