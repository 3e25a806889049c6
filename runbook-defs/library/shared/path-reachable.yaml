block: path-reachable
title: Ask Reachability Analyzer whether a path is open
summary: AWS charges for the analysis, which is deleted again. It needs the change role, so no diagnosis can run it.
region: ${params.region}
parameters:
  source: { type: string, description: An instance or network interface }
  destination: { type: string, description: Another one or a gateway }
  port: { type: int, description: Of the destination }
  protocol: { type: string, default: tcp, choices: [tcp, udp], description: The protocol }
  addresses: { type: list, of: string, default: [], max: 2, description: "The addresses of both ends, if an interface has several" }
  required: { type: bool, default: true, description: Hold the run if the path cannot be created }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - steps:
      - id: path
        title: Create a path in Reachability Analyzer
        action: aws.call
        with:
          service: ec2
          operation: CreateNetworkInsightsPath
          params:
            source: ${params.source}
            destination: ${params.destination}
            destinationPort: ${params.port}
            protocol: ${params.protocol}
            sourceIp: ${params.addresses[?0]}
            destinationIp: ${params.addresses[?1]}
        keep: { id: result.networkInsightsPath.networkInsightsPathId }
        on-failure: continue
      - id: created
        assert: steps.path.hasValue() || !params.required
        message: Reachability Analyzer did not take the path (${failure.path}). Check both ends, and the rights of the change role.
        on-failure: hold
      - id: analysis
        title: Start the analysis of the path
        when: steps.path.hasValue()
        action: aws.call
        with: { service: ec2, operation: StartNetworkInsightsAnalysis,
                params: { networkInsightsPathId: "${steps.path.id.value()}" } }
        keep: { id: result.networkInsightsAnalysis.networkInsightsAnalysisId }
      - id: verdict
        when: steps.analysis.hasValue()
        action: aws.call
        with: { service: ec2, operation: DescribeNetworkInsightsAnalyses,
                params: { networkInsightsAnalysisIds: ["${steps.analysis.id.value()}"] } }
        evidence: The analysis of the path
        keep:
          over: result.networkInsightsAnalyses.exists(a, a.status != "running")
          failed: result.networkInsightsAnalyses.exists(a, a.status == "failed")
          open: result.networkInsightsAnalyses.exists(a, a.networkPathFound)
          why: flatten(result.networkInsightsAnalyses.map(a, a.explanations.map(e, e.explanationCode) + [a.statusMessage]))
          blockers: >-
            flatten(result.networkInsightsAnalyses.map(a, flatten(a.explanations.map(e,
            [e.acl.id, e.routeTable.id, e.transitGatewayRouteTable.id, e.securityGroup.id, e.component.id] + e.securityGroups.map(g, g.id)))))
        until: result.over
        status: '${result.over ? "the analysis has ended" : "the analysis is running"}'
        within: 10m
    finally:
      - id: dropAnalysis
        title: Delete the analysis
        when: steps.analysis.hasValue()
        action: aws.call
        with: { service: ec2, operation: DeleteNetworkInsightsAnalysis,
                params: { networkInsightsAnalysisId: "${steps.analysis.id.value()}" } }
      - id: dropPath
        title: Delete the path in Reachability Analyzer
        when: steps.path.hasValue()
        action: aws.call
        with: { service: ec2, operation: DeleteNetworkInsightsPath,
                params: { networkInsightsPathId: "${steps.path.id.value()}" } }
  - id: noVerdict
    when: steps.verdict.failed.orValue(false)
    finish:
      outcome: handed-over
      message: >-
        What this run has changed stays, but the path was NOT checked. The analysis failed: ${listed(steps.verdict.why.orValue([]).join(" ").trim(), "AWS gives no reason")}
outputs:
  asked: steps.verdict.hasValue()
  open: steps.verdict.open.orValue(false)
  blockers: take(distinct(steps.verdict.blockers.orValue([]).filter(id, id != "")), 5)
  why: steps.verdict.why.orValue([]).join(" ").trim()
