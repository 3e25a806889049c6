test: network-path-diagnose
given:
  params: { source: 10.0.1.17, destination: 10.0.2.8, port: 5432 }
  answers:
    aws.ec2.trace-path: { resources: [sg-0000000a, sg-0000000b], cause: { en: No inbound rule allows it. } }
cases:
  - name: diagnose blames the group that lost a rule, and not one that was tagged later
    mode: diagnose
    answers:
      each.0/history/trail: { events: [{ eventTime: "2026-01-05T08:50:00Z", eventName: CreateTags, username: billing }] }
      each.1/history/trail: { events: [{ eventTime: "2026-01-05T08:30:00Z", eventName: RevokeSecurityGroupIngress, username: taro }] }
    expect: { outcome: handed-over, ran: [], states: { blocked: done }, message: RevokeSecurityGroupIngress (taro) sg-0000000b }
  - name: without CloudTrail the rule is named, and no restore is proposed
    answers: { trail: { error: denied } }
    expect: { outcome: handed-over, states: { unexplained: done }, message: No inbound rule allows it }
  - name: an open path is no all-clear
    answers: { aws.ec2.trace-path: {} }
    expect: { outcome: handed-over, message: Check that the destination listens }
  - name: Reachability Analyzer finds what blocks between the ends
    answers:
      aws.ec2.trace-path: { interfaces: [eni-0000000a, eni-0000000b], addresses: [10.0.1.17, 10.0.2.8] }
      analyzer/path: { networkInsightsPath: { networkInsightsPathId: nip-1 } }
      analysis: { networkInsightsAnalysis: { networkInsightsAnalysisId: nia-1 } }
      verdict:
        networkInsightsAnalyses:
          - { status: succeeded, explanations: [{ explanationCode: TGW_RTB_NO_ROUTE_TO_TGW_ATTACHMENT, transitGatewayRouteTable: { id: tgw-rtb-1 } }] }
      trail: { events: [{ eventTime: "2026-01-05T08:30:00Z", eventName: DeleteTransitGatewayRoute, username: taro }] }
    expect:
      outcome: handed-over
      message: DeleteTransitGatewayRoute (taro) tgw-rtb-1
      ran: [analyzer/path, analyzer/analysis]
      finally: [analyzer/dropAnalysis, analyzer/dropPath]
      inputs: { analyzer/path: { params: { source: eni-0000000a, sourceIp: 10.0.1.17 } } }
  - name: without the right to use it, the run says so
    answers:
      aws.ec2.trace-path: { interfaces: [eni-0000000a, eni-0000000b], addresses: [10.0.1.17, 10.0.2.8] }
      analyzer/path: { error: denied }
    expect: { outcome: handed-over, message: Reachability Analyzer gave no answer }
  - name: an analysis that fails is no verdict
    answers:
      aws.ec2.trace-path: { interfaces: [eni-0000000a, eni-0000000b], addresses: [10.0.1.17, 10.0.2.8] }
      analyzer/path: { networkInsightsPath: { networkInsightsPathId: nip-1 } }
      analysis: { networkInsightsAnalysis: { networkInsightsAnalysisId: nia-1 } }
      verdict: { networkInsightsAnalyses: [{ status: failed }] }
    expect: { outcome: handed-over, message: NOT checked }
