runbook: link-switch-track
title: Track temporary routes over a backup link
category: network
owner: "@platform-sre"
summary: >-
  Started by hybrid-link-failover. Ends when none of the networks has a static route over the backup. Until then it reminds the
  owner. It changes nothing.
target: account
max-duration: 365d
temporary: Static routes of ${params.routeTable} go over the backup ${params.backup}
parameters:
  routeTable: { type: string, max: 100, description: The route table of the Transit Gateway }
  primary: { type: string, max: 100, description: The attachment that failed }
  backup: { type: string, max: 100, description: The attachment that took over }
  statics: { type: list, of: string, default: [], description: The networks that had a static route }
  learnts: { type: list, of: string, default: [], description: The networks that were learnt by BGP }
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
            with: { service: ec2, operation: SearchTransitGatewayRoutes, region: "${params.region}",
                    params: { transitGatewayRouteTableId: "${params.routeTable}",
                              filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${params.backup}"] } ] } }
            keep:
              left: >-
                result.routes.filter(r, r.type == "static" && r.state != "deleted").map(r, r.destinationCidrBlock)
                .filter(n, n in params.statics + params.learnts)
            until: size(result.left) == 0
            status: 'still over the backup: ${result.left.join(", ")}'
            every: 15m
            within: 180d
            on-failure: continue
          - id: read
            assert: state.inForce == "done" || failure.inForce == "not-found"
            message: It is not known whether the measure has ended (${state.inForce} ${failure.inForce}).
            on-failure: hold
          - id: ended
            finish: { outcome: done, message: "None of the networks has a static route over ${params.backup} any more." }
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
