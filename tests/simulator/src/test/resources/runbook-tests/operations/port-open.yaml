runbook: port-open
title: Open a port again
category: network
owner: "@sre"
target: account
lock: network
steps:
  - id: open
    gate: Open the port?
    action: aws.call
    with:
      service: ec2
      operation: AuthorizeSecurityGroupIngress
      params:
        groupId: sg-1
        ipPermissions: [{ ipProtocol: tcp, fromPort: 443, toPort: 443, ipRanges: [{ cidrIp: 10.0.0.0/8 }] }]
  - id: healthy
    action: aws.call
    with: { service: elbv2, operation: DescribeTargetHealth, params: { targetGroupArn: "arn:aws:group" } }
    until: result.targetHealthDescriptions.exists(t, t.targetHealth.state == "healthy")
    within: 1m
