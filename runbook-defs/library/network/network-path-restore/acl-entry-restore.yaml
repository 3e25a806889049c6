block: acl-entry-restore
title: Restore a network ACL entry, or remove a new one, after approval
parameters:
  acl: { type: string, description: The network ACL }
  rule: { type: string, description: A line of network-drift; one that is present is removed }
  present: { type: list, of: string, max: 1000, description: The lines that the ACL has now }
  change: { type: string, description: Who changed it last; approvers see it }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set: { words: 'params.rule.split(" ")' }
  - set: { other: 'params.present.filter(r, r.startsWith(vars.words[0] + " " + vars.words[1] + " "))' }
  - set:                                  # the entry that is named, then the one that has its number now
      entries: >-
        ([params.rule] + vars.other).map(r, r.split(" ")).map(w, compact({"networkAclId": params.acl,
        "egress": w[0] == "out", "ruleNumber": int(w[1]), "ruleAction": w[2], "protocol": w[3],
        "portRange": w[3] in ["6", "17"] ? {"from": int(w[4]), "to": int(w[5])} : {},
        "icmpTypeCode": w[3] in ["1", "58"] ? {"type": int(w[4]), "code": int(w[5])} : {},
        (w[6].contains(":") ? "ipv6CidrBlock" : "cidrBlock"): w[6]}, []))
      place: 'dyn({"networkAclId": params.acl, "egress": vars.words[0] == "out", "ruleNumber": int(vars.words[1])})'
  - id: create
    title: Add the entry ${params.rule}
    when: size(vars.other) == 0
    gate: 'Add "${params.rule}" for all subnets of ${params.acl}? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: CreateNetworkAclEntry, region: "${params.region}", params: "${vars.entries[0]}" }
    undo:
      - id: takeOut
        title: Remove the restored entry
        action: aws.call
        with: { service: ec2, operation: DeleteNetworkAclEntry, region: "${params.region}", params: "${vars.place}" }
  - id: replace
    title: Set the entry ${params.rule}
    when: vars.other.exists(r, r != params.rule)
    gate: 'Replace "${vars.other[0]}" by "${params.rule}" in ${params.acl}? Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: ReplaceNetworkAclEntry, region: "${params.region}", params: "${vars.entries[0]}" }
    undo:
      - id: setBack
        title: Set the entry back
        action: aws.call
        with: { service: ec2, operation: ReplaceNetworkAclEntry, region: "${params.region}",
                params: "${vars.entries[1]}" }
  - id: remove
    title: Remove the entry ${params.rule}
    when: params.rule in vars.other
    gate: 'Remove "${params.rule}" from ${params.acl}? It may keep an attacker out. Last change: ${params.change}.'
    action: aws.call
    with: { service: ec2, operation: DeleteNetworkAclEntry, region: "${params.region}", params: "${vars.place}" }
    undo:
      - id: putBack
        title: Restore the denial
        action: aws.call
        with: { service: ec2, operation: CreateNetworkAclEntry, region: "${params.region}",
                params: "${vars.entries[0]}" }
