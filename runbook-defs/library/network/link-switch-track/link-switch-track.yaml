runbook: link-switch-track
title: Track temporary routes over a backup link
category: network
owner: "@platform-sre"
summary: >-
  Started by hybrid-link-failover. Ends when none of the networks has a static route over the backup. Until then it reminds the
  owner. Once the alarm of the failed link has been OK for 30 minutes, it starts link-switch-back, which asks for approval. It does
  so at most once a week, in the first four weeks.
target: account
region: ${params.region}
max-duration: 365d
temporary: Static routes of ${params.routeTable} go over the backup ${params.backup}
parameters:
  routeTable: { type: string, max: 100, description: The route table of the Transit Gateway }
  primary: { type: string, max: 100, description: The attachment that failed }
  backup: { type: string, max: 100, description: The attachment that took over }
  statics: { type: list, of: string, default: [], description: The networks that had a static route }
  learnts: { type: list, of: string, default: [], description: The networks that were learnt by BGP }
  alarm: { type: string, default: "", max: 255, description: "The CloudWatch alarm of the failed link; without one, it only reminds" }
  host: { type: string, optional: true, max: 253, description: A server at your site that has to answer after a switch back }
  port: { type: int, default: 443, min: 1, max: 65535, description: Its port }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("{0} still routes over {1}. To go back, delete these static routes: {2}. Point these at {3}: {4}.",
          params.routeTable, params.backup, listed(params.learnts, "-"), params.primary, listed(params.statics, "-")))
  inForce:
    title: Wait until the routes are switched back
    action: aws.call
    with: { service: ec2, operation: SearchTransitGatewayRoutes,
            params: { transitGatewayRouteTableId: "${params.routeTable}",
                      filters: [{ name: attachment.transit-gateway-attachment-id, values: ["${params.backup}"] }] } }
    keep:
      left: >-
        result.routes.filter(r, r.type == "static" && r.state != "deleted").map(r, r.destinationCidrBlock)
        .filter(n, n in params.statics + params.learnts)
    until: size(result.left) == 0
    status: 'still over the backup: ${result.left.join(", ")}'
    stable: 15m                           # longer than link-switch-back takes to return to the backup
  ended:
    finish: { outcome: done, message: "None of the networks has a static route over ${params.backup} any more." }
  offers:
    title: Offer to switch back
    when: run.mode == "execute" && params.alarm != ""
  recovered:
    title: Wait until the alarm of the first link has been OK for 30 minutes
    action: aws.call
    with: { service: cloudwatch, operation: DescribeAlarms, params: { alarmNames: ["${params.alarm}"] } }
    keep:                                 # an alarm on anything but the link may be OK because of the backup
      ofLink: result.metricAlarms.exists(a, a.metricName in ["ConnectionState", "VirtualInterfaceBgpStatus", "TunnelState"])
      ok: result.metricAlarms.exists(a, a.stateValue == "OK" && a.stateUpdatedTimestamp < now - duration("30m"))
    until: result.ofLink && result.ok
    give-up: { when: "!result.ofLink", message: "${params.alarm} is not an alarm on the state of a link." }
    status: the alarm has not been OK for 30 minutes
  restore:
    title: Ask for approval to switch back
    run: link-switch-back
    with: { routeTable: "${params.routeTable}", primary: "${params.primary}", backup: "${params.backup}", statics: "${params.statics}",
            learnts: "${params.learnts}", alarm: "${params.alarm}", host: "${params.host}", port: "${params.port}" }
