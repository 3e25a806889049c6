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

steps:
  - set:
      how: >-
        translated(fill("{0} still routes over {1}. To go back, delete these static routes: {2}. Point these at {3}: {4}.",
        params.routeTable, params.backup, listed(params.learnts, "-"), params.primary, listed(params.statics, "-")))
  - parallel:
      - steps:
          - { id: first, title: Wait before the first check, wait: 15m }
          - id: inForce
            title: Wait until the routes are switched back
            action: aws.call
            with: { service: ec2, operation: SearchTransitGatewayRoutes,
                    params: { transitGatewayRouteTableId: "${params.routeTable}",
                              filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${params.backup}"] } ] } }
            keep:
              left: >-
                result.routes.filter(r, r.type == "static" && r.state != "deleted").map(r, r.destinationCidrBlock)
                .filter(n, n in params.statics + params.learnts)
            until: size(result.left) == 0
            status: 'still over the backup: ${result.left.join(", ")}'
            every: 15m
            stable: 15m                   # longer than link-switch-back takes to return to the backup
            within: 180d
            on-failure: continue
          - id: read
            assert: state.inForce == "done" || failure.inForce == "not-found"
            message: It is not known whether the measure has ended (${state.inForce} ${failure.inForce}).
            on-failure: hold
          - id: ended
            finish: { outcome: done, message: "None of the networks has a static route over ${params.backup} any more." }
      - id: offers                        # it ends before Temporal's usual retention, after which a change would be refused
        title: Offer to switch back
        when: run.mode == "execute" && params.alarm != ""
        foreach: { in: [1, 2, 3, 4], as: offer }
        timeout: 28d
        on-timeout: continue
        steps:
          - { id: later, title: Wait before the next check, wait: '${offer == 1 ? duration("15m") : duration("168h")}' }
          - id: recovered
            title: Wait until the alarm of the first link has been OK for 30 minutes
            action: aws.call
            with: { service: cloudwatch, operation: DescribeAlarms, params: { alarmNames: ["${params.alarm}"] } }
            keep:                         # an alarm on anything but the link may be OK because of the backup
              ofLink: result.metricAlarms.exists(a, a.metricName in ["ConnectionState", "VirtualInterfaceBgpStatus", "TunnelState"])
              ok: result.metricAlarms.exists(a, a.stateValue == "OK" && a.stateUpdatedTimestamp < now - duration("30m"))
            until: result.ofLink && result.ok
            give-up: { when: "!result.ofLink", message: "${params.alarm} is not an alarm on the state of a link." }
            status: the alarm has not been OK for 30 minutes
            every: 15m
            within: 30d
            on-failure: continue
          - id: restore                   # a run of its own, so that this one goes on however that ends
            title: Ask for approval to switch back
            when: state.recovered == "done"
            run: link-switch-back
            wait: false
            with: { routeTable: "${params.routeTable}", primary: "${params.primary}", backup: "${params.backup}", statics: "${params.statics}",
                    learnts: "${params.learnts}", alarm: "${params.alarm}", host: "${params.host}", port: "${params.port}" }
            on-failure: continue
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
