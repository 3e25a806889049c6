test: network-path-restore
given:
  params: { resource: sg-0123abcd, goodAt: "2026-01-05T08:00:00Z" }
  answers:
    kubernetes.pod-path: { pod: web-1, addresses: ["api:8080"], testable: true }
    changes/trail: {}
    record: {}
    past:
      configurationItems:
        - configuration: >-
            {"ipPermissions": [{"ipProtocol": "tcp", "fromPort": 5432, "toPort": 5432, "ipv4Ranges": [], "ipRanges": [],
            "userIdGroupPairs": [{"groupId": "sg-app"}]}], "ipPermissionsEgress": [{"ipProtocol": "-1", "fromPort": null,
            "ipv4Ranges": [{"cidrIp": "0.0.0.0/0"}], "ipRanges": ["0.0.0.0/0"]}]}
    drift/group: { securityGroups: [ {} ] }
    after/group:
      securityGroups:
        - ipPermissions: [ { ipProtocol: tcp, fromPort: 5432, toPort: 5432, userIdGroupPairs: [ { groupId: sg-app } ] } ]
          ipPermissionsEgress: [ { ipProtocol: "-1", ipRanges: [ { cidrIp: 0.0.0.0/0 } ] } ]
    path: { networkInsightsPath: { networkInsightsPathId: nip-1 } }
    analysis: { networkInsightsAnalysis: { networkInsightsAnalysisId: nia-1 } }
cases:
  - name: diagnose names the lost rules and changes nothing
    mode: diagnose
    expect: { outcome: done, ran: [], asked: [], message: "lost TCP 5432 from sg-app, all traffic to 0.0.0.0/0." }
  - name: the rules of a group come back, and the path is tried
    params: { host: db.example, port: 5432 }
    answers: { connects: { ok: true } }
    responders:
      - { at: each.0/permission/inbound, by: hanako, approve: true }
      - { at: each.1/permission/outbound, by: hanako, approve: true }
    expect:
      outcome: done
      ran: [each.0/permission/inbound, each.1/permission/outbound]
      inputs:
        each.0/permission/inbound:
          params:
            ipPermissions: [ { ipProtocol: tcp, fromPort: 5432, toPort: 5432,
                               userIdGroupPairs: [ { groupId: sg-app } ] } ]
        each.1/permission/outbound: { params: { ipPermissions: [ { ipProtocol: "-1",
                                      ipRanges: [ { cidrIp: 0.0.0.0/0 } ] } ] } }
  - name: the analyzer finds another obstacle, and its analysis is deleted
    params: { only: "5432", between: [eni-1, eni-2] }
    answers:
      verdict: { networkInsightsAnalyses: [ { status: succeeded, explanations: [ { explanationCode: NO_ROUTE } ] } ] }
    responders: [ { at: each.0/permission/inbound, by: hanako, approve: true } ]
    expect: { outcome: handed-over, message: NO_ROUTE, finally: [analyzer/dropAnalysis, analyzer/dropPath] }
  - name: an undo revokes the rules again
    answers: { after/group: { securityGroups: [ {} ] } }
    responders:
      - { at: each.0/permission/inbound, by: hanako, approve: true }
      - { at: each.1/permission/outbound, by: hanako, approve: true }
      - { at: restored, by: taro, choose: undo, reason: no help }
      - { at: each.1/permission/outbound/undo, by: taro, choose: retry, reason: revoke it }
      - { at: each.0/permission/inbound/undo, by: taro, choose: retry, reason: revoke it }
    expect: { outcome: failed, undone: [each.1/permission/outbound, each.0/permission/inbound] }
  - name: routes are added and replaced, and an undo leaves those from before
    params: { resource: rtb-0123abcd }
    answers:
      past:
        configurationItems:
          - configuration: >-
              {"routes": [{"destinationCidrBlock": "0.0.0.0/0", "natGatewayId": "nat-1", "origin": "CreateRoute"},
              {"destinationIpv6CidrBlock": "::/0", "transitGatewayId": "tgw-1", "gatewayId": null, "origin": "CreateRoute"},
              {"destinationCidrBlock": "10.9.0.0/16", "gatewayId": "vgw-1", "origin": "EnableVgwRoutePropagation"}]}
      drift/table: { routeTables: [ { routes: [ { destinationCidrBlock: 0.0.0.0/0, gatewayId: igw-1,
                     origin: CreateRoute } ] } ] }
      after/table: { routeTables: [ {} ] }
    responders:
      - { at: each.0/route/replace, by: hanako, approve: true }
      - { at: each.0/route/replace, by: taro, approve: true }
      - { at: each.1/route/create, by: hanako, approve: true }
      - { at: each.1/route/create, by: taro, approve: true }
      - { at: restored, by: taro, choose: undo, reason: no help }
    expect:
      undone: [each.1/route/create, each.0/route/replace]
      inputs:
        each.0/route/replace: { params: { destinationCidrBlock: 0.0.0.0/0, natGatewayId: nat-1 } }
        each.0/route/replace/undo/setBack: { params: { destinationCidrBlock: 0.0.0.0/0, gatewayId: igw-1 } }
        each.1/route/create: { params: { destinationIpv6CidrBlock: "::/0", transitGatewayId: tgw-1 } }
  - name: an ACL gets its entries before it loses a denial, and an undo leaves those from before
    params: { resource: acl-0123abcd }
    answers:
      past:
        configurationItems:
          - configuration: >-
              {"entries": [{"egress": true, "ruleNumber": 100, "ruleAction": "allow", "protocol": "-1", "cidrBlock": "0.0.0.0/0"},
              {"egress": false, "ruleNumber": 100, "ruleAction": "allow", "protocol": "6", "cidrBlock": "10.0.0.0/8",
              "portRange": {"from": 0, "to": 65535}}]}
      drift/acl:
        networkAcls:
          - entries:
              - { ruleNumber: 10, ruleAction: deny, protocol: "1", cidrBlock: 10.1.0.0/16,
                  icmpTypeCode: { type: 3, code: 4 } }
              - { ruleNumber: 100, ruleAction: deny, protocol: "-1", cidrBlock: 10.0.0.0/8 }
              - { ruleNumber: 32767, ruleAction: deny, protocol: "-1", cidrBlock: 0.0.0.0/0 }
      after/acl: { networkAcls: [ {} ] }
    responders:
      - { at: each.0/entry/create, by: hanako, approve: true }
      - { at: each.0/entry/create, by: taro, approve: true }
      - { at: each.1/entry/replace, by: hanako, approve: true }
      - { at: each.1/entry/replace, by: taro, approve: true }
      - { at: each.2/entry/remove, by: hanako, approve: true }
      - { at: each.2/entry/remove, by: taro, approve: true }
      - { at: restored, by: taro, choose: undo, reason: no help }
    expect:
      undone: [each.2/entry/remove, each.1/entry/replace, each.0/entry/create]
      inputs:
        each.1/entry/replace: { params: { egress: false, ruleAction: allow, portRange: { from: 0, to: 65535 } } }
        each.1/entry/replace/undo/setBack: { params: { ruleNumber: 100, ruleAction: deny, protocol: "-1" } }
        each.2/entry/remove/undo/putBack: { params: { ruleNumber: 10, icmpTypeCode: { type: 3, code: 4 } } }
  - name: SSH is not opened to the internet again
    answers:
      past:
        configurationItems:
          - configuration: >-
              {"ipPermissions": [{"ipProtocol": "tcp", "fromPort": 22, "toPort": 22, "ipv6Ranges": [{"cidrIpv6": "::/0"}]},
              {"ipProtocol": "tcp", "fromPort": 443, "toPort": 443, "ipv4Ranges": [{"cidrIp": "0.0.0.0/0"}]}]}
    expect: { outcome: refused, ran: [], message: 'so not "in tcp 22 22 ::/0"' }
  - name: without a record nothing is guessed
    answers: { past: { error: invalid } }
    expect: { outcome: refused, ran: [], message: "AWS Config cannot be read, or has no record of sg-0123abcd" }
  - name: no rule of that port is lost
    params: { only: "3306" }
    expect: { outcome: no-action, ran: [] }
  - name: someone restores it before approval
    params: { only: "5432" }
    answers:
      network-drifted/drift/group:
        - { securityGroups: [ {} ] }
        - securityGroups:
            - ipPermissions: [ { ipProtocol: tcp, fromPort: 5432, toPort: 5432, userIdGroupPairs: [ { groupId: sg-app } ] } ]
    responders: [ { at: each.0/permission/inbound, by: hanako, approve: true } ]
    expect: { outcome: no-action, message: has its rules back, ran: [] }
  - name: a deleted route proposes the state of a minute before
    alert: { source: eventbridge, name: AWS API Call via CloudTrail, account: "111122223333",
             labels: { eventName: DeleteRoute, eventSource: ec2.amazonaws.com },
             detail: { eventTime: "2026-01-05T08:01:00Z", requestParameters: { routeTableId: rtb-0123abcd } } }
    expect: { starts: { start: propose, params: { resource: rtb-0123abcd, goodAt: "2026-01-05T08:00:00Z" } } }
  - name: after a denial, an earlier rule of a group waits for an order
    responders:
      - { at: each.0/permission/inbound, by: hanako, approve: true }
      - { at: each.1/permission/outbound, by: hanako, approve: false, reason: too wide }
      - { at: each.0/permission/inbound/undo, by: taro, choose: retry, reason: revoke it }
    expect: { ran: [each.0/permission/inbound], undone: [each.0/permission/inbound] }
  - name: a state of more than seven days ago is not restored
    params: { goodAt: "2025-12-29T08:00:00Z" }
    expect: { outcome: refused, ran: [], message: "not within the last 7d" }
  - name: more than ten rules are too many for one run
    answers:
      past:
        configurationItems:
          - configuration: >-
              {"ipPermissions": [{"ipProtocol": "-1", "userIdGroupPairs": [{"groupId": "sg-0"},
              {"groupId": "sg-1"}, {"groupId": "sg-2"}, {"groupId": "sg-3"}, {"groupId": "sg-4"}, {"groupId": "sg-5"},
              {"groupId": "sg-6"}, {"groupId": "sg-7"}, {"groupId": "sg-8"}, {"groupId": "sg-9"}, {"groupId": "sg-10"}]}]}
    expect: { outcome: refused, ran: [], message: "11 rules differ" }
  - name: the route of a gateway endpoint comes back through the endpoint
    params: { resource: rtb-0123abcd }
    answers:
      past:
        configurationItems:
          - configuration: '{"routes": [{"destinationPrefixListId": "pl-61a54008", "gatewayId": "vpce-1", "origin": "CreateRoute"}]}'
      table: { routeTables: [ {} ] }
    responders:
      - { at: each.0/route/associate, by: hanako, approve: true }
      - { at: each.0/route/associate, by: taro, approve: true }
      - { at: restored, by: taro, choose: undo, reason: no help }
    expect:
      ran: [each.0/route/associate]
      inputs:
        each.0/route/associate: { params: { vpcEndpointId: vpce-1, addRouteTableIds: [rtb-0123abcd] } }
        each.0/route/associate/undo/dissociate: { params: { removeRouteTableIds: [rtb-0123abcd] } }
  - name: an analysis that fails says nothing of the path
    params: { only: "5432", between: [eni-1, eni-2] }
    answers: { verdict: { networkInsightsAnalyses: [ { status: failed, statusMessage: Insufficient permissions } ] } }
    responders: [ { at: each.0/permission/inbound, by: hanako, approve: true } ]
    expect: { outcome: handed-over, message: "NOT checked. The analysis failed: Insufficient", finally: [analyzer/dropAnalysis, analyzer/dropPath] }
  - name: an old record of AWS Config has its networks as texts
    mode: diagnose
    answers:
      past:
        configurationItems:
          - configuration: '{"ipPermissions": [{"ipProtocol": "tcp", "fromPort": 443, "toPort": 443, "ipRanges": ["10.0.0.0/8"]}]}'
    expect: { message: lost TCP 443 from 10.0.0.0/8 }
  - name: the caller's pod tests the path before and after
    params: { only: "5432", from: Deployment/web, cluster: prod-a, host: api }
    answers: { earlier/connect: { closed: ["api:8080"] }, later/connect: { open: ["api:8080"] } }
    responders: [{ at: earlier/connect, by: hanako, approve: true }, { at: each.0/permission/inbound, by: hanako, approve: true },
      { at: later/connect, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, message: "Before: Deployment/web cannot connect" }
  - name: a pod that still cannot connect is handed over
    params: { only: "5432", from: Deployment/web, cluster: prod-a, host: api }
    answers: { kubernetes.connect: { closed: ["api:8080"] } }
    responders: [{ at: earlier/connect, by: hanako, approve: true }, { at: each.0/permission/inbound, by: hanako, approve: true },
      { at: later/connect, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: cannot connect }
