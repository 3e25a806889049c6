runbook: night
title: Open access for a night
target: cluster
parameters:
  name: { type: string }
steps:
  - id: open
    title: Open SSH for the vendor
    gate: { ask: Open the access?, for: 8h }
    verify: { none: The vendor says so. }
    aws.call:
      service: ec2
      operation: AuthorizeSecurityGroupIngress
      params:
        groupId: "${params.name}"
        ipPermissions: [{ ipProtocol: tcp, fromPort: 22, toPort: 22, ipRanges: [{ cidrIp: 192.0.2.1/32 }] }]
