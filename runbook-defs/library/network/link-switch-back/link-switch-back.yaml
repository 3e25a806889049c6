runbook: link-switch-back
title: Send traffic to your own sites over the first link again
category: network
owner: "@platform-sre"
summary: >-
  Started by link-switch-track once the alarm of the failed link has been OK for 30 minutes. After two approvals, it takes back
  what hybrid-link-failover did: it points the routes that were static at the first link, and deletes those that cover what BGP
  had announced. It leaves alone a route that somebody has changed since. If the routes over the first link are not active within
  5 minutes, or "host" does not answer, it returns to the backup by itself. The return path from your site needs manual work.
symptoms: [static routes still point at the backup link]
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - link-alarm-is-ok: { alarm: "${params.alarm}" }
parameters:
  routeTable: { type: string, max: 100, description: The route table of the Transit Gateway }
  primary: { type: string, max: 100, description: The attachment that had failed }
  backup: { type: string, max: 100, description: The attachment that took over }
  statics: { type: list, of: string, default: [], description: The networks that had a static route }
  learnts: { type: list, of: string, default: [], description: The networks that were learnt by BGP }
  alarm: { type: string, default: "", max: 255, description: "The CloudWatch alarm of the first link; without one, you must check the link" }
  host: { type: string, optional: true, max: 253, description: A server at your site that has to answer afterwards }
  port: { type: int, default: 443, min: 1, max: 65535, description: Its port }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

preflight:
  - id: routes
    title: Read the routes over the backup
    action: aws.call
    with: { service: ec2, operation: SearchTransitGatewayRoutes,
            params: { transitGatewayRouteTableId: "${params.routeTable}",
                      filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${params.backup}"] } ] } }
    keep: { static: 'result.routes.filter(r, r.type == "static" && r.state != "deleted").map(r, r.destinationCidrBlock)' }
    evidence: The routes over the backup link

decide:
  - set:
      statics: params.statics.filter(n, n in steps.routes.static)
      learnts: params.learnts.filter(n, n in steps.routes.static)
  - set: { networks: vars.statics + vars.learnts }
  - id: over
    when: size(vars.networks) == 0
    finish: { outcome: no-action, message: "None of the networks has a static route over ${params.backup} any more." }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: ${vars.networks.join(", ")} still go over ${params.backup}. It would route them over ${params.primary} again.

act:
  - id: request                           # nobody expects this approval request, so it holds no lock, and ends before the next one
    title: Ask for approval, for six days at most
    timeout: 6d
    on-timeout: undo
    steps:
      - id: move
        title: Route over ${params.primary} again
        gate: >-
          Route ${vars.networks.join(", ")} over ${params.primary} again? ${params.alarm == "" ? "Tasuki has not checked that link."
          : "Its alarm has been OK for 30 minutes."} Your site has to answer over it too. If the check afterwards fails, the routes return
          to ${params.backup}.
        steps:
          - id: table
            title: Change the route table
            lock: route-table/${params.routeTable}
            steps:
              - id: statics
                foreach: { in: vars.statics, as: network }
                steps:
                  - id: replace
                    title: Point ${network} at the first link
                    guards:
                      - route-over-backup: { routeTable: "${params.routeTable}", backup: "${params.backup}", network: "${network}" }
                    action: aws.call
                    with: { service: ec2, operation: ReplaceTransitGatewayRoute,
                            params: { transitGatewayRouteTableId: "${params.routeTable}", destinationCidrBlock: "${network}",
                                      transitGatewayAttachmentId: "${params.primary}" } }
                    undo:
                      - id: replaceBack
                        title: Point it at the backup again
                        action: aws.call
                        with: { service: ec2, operation: ReplaceTransitGatewayRoute,
                                params: { transitGatewayRouteTableId: "${params.routeTable}", destinationCidrBlock: "${network}",
                                          transitGatewayAttachmentId: "${params.backup}" } }
              - id: learnts
                foreach: { in: vars.learnts, as: network }
                steps:
                  - id: uncover
                    title: Delete the static route of ${network}
                    guards:
                      - route-over-backup: { routeTable: "${params.routeTable}", backup: "${params.backup}", network: "${network}" }
                    action: aws.call
                    with: { service: ec2, operation: DeleteTransitGatewayRoute,
                            params: { transitGatewayRouteTableId: "${params.routeTable}", destinationCidrBlock: "${network}" } }
                    undo:
                      - id: cover
                        title: Create the static route over the backup again
                        action: aws.call
                        with: { service: ec2, operation: CreateTransitGatewayRoute,
                                params: { transitGatewayRouteTableId: "${params.routeTable}", destinationCidrBlock: "${network}",
                                          transitGatewayAttachmentId: "${params.backup}" } }

verify:                                   # a site that is cut off does not wait for a responder
  - id: moved
    title: The routes over the first link are active
    action: aws.call
    with: { service: ec2, operation: SearchTransitGatewayRoutes,
            params: { transitGatewayRouteTableId: "${params.routeTable}",
                      filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${params.primary}"] } ] } }
    keep: { missing: 'vars.networks.filter(n, !result.routes.exists(r, r.destinationCidrBlock == n && r.state == "active"))' }
    until: size(result.missing) == 0
    status: 'no active route over the first link: ${listed(result.missing, "none")}'
    within: 5m
    on-timeout: undo
  - id: answers
    title: Your site answers over the first link
    when: params.host.hasValue()
    action: tcp.probe
    with: { host: "${params.host.value()}", port: "${params.port}" }
    until: result.ok
    status: '${result.ok ? "a connection succeeds" : "no connection: " + result.error}'
    within: 2m
    on-timeout: undo
  - id: restored
    finish:
      outcome: done
      message: '${vars.networks.join(", ")} go over ${params.primary} again.${params.host.hasValue() ? "" : " No connection was tested: try one."}'
