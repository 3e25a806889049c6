runbook: hybrid-link-failover
title: Send traffic to your own sites over the backup link
category: network
owner: "@platform-sre"
summary: >-
  For Direct Connect and VPN behind a Transit Gateway, where BGP does not fail over by itself. After two approvals, it
  points up to ${limits.maxRoutes} routes of one route table at the backup. They stay there: static routes take priority over BGP.
  Once the link's alarm has been OK for half an hour, link-switch-back asks for approval to switch back; without such an alarm,
  start it yourself. The return path from your site, the carrier and
  AWS Support cases need manual work. Pods on hybrid nodes keep running while they are cut off; do not replace those
  nodes.
symptoms:
  - Direct Connect is down
  - VPN tunnel is down
  - on-premises data centre cannot be reached through the Transit Gateway
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  link: { type: string, max: 100,
          description: "The failing link: the id of an attachment or VPN, or direct-connect-gateway if there is only one" }
  backup: { type: string, default: "", max: 100,
            description: Id of the attachment that takes over; empty for the only other }
  routeTable: { type: string, default: "", max: 100,
                description: The route table of the Transit Gateway; empty for the only one }
  host: { type: string, optional: true, max: 253, description: A server at your site that has to answer afterwards }
  port: { type: int, default: 443, min: 1, max: 65535, description: Its port }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  maxRoutes: { type: int, default: 20, min: 1, max: 50, description: The most routes that one run moves }
triggers:
  - source: cloudwatch
    when: >-
      alert.labels.namespace in ["AWS/DX", "AWS/VPN"]
      && alert.labels.metric in ["ConnectionState", "VirtualInterfaceBgpStatus", "TunnelState"]
    target: ${alert.account}
    with: { link: "${alert.labels.namespace == 'AWS/DX' ? 'direct-connect-gateway' : alert.labels.VpnId}",
            alarm: "${alert.name}", region: "${alert.region}" }
    start: propose

steps:
  # Diagnose.
  - { id: links, run: link-pair,
      with: { link: "${params.link}", backup: "${params.backup}", routeTable: "${params.routeTable}" } }
  - id: routes
    action: aws.call
    with: { service: ec2, operation: SearchTransitGatewayRoutes,
            params: { transitGatewayRouteTableId: "${steps.links.table}",
                      filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${steps.links.primary}"] } ] } }
    evidence: The routes over the failing link
    keep:
      static: result.routes.filter(r, r.destinationCidrBlock != "" && r.type == "static").map(r, r.destinationCidrBlock)
      learnt: result.routes.filter(r, r.destinationCidrBlock != "" && r.type != "static").map(r, r.destinationCidrBlock)
  - set: { networks: steps.routes.static + steps.routes.learnt }
  - when: size(vars.networks) == 0
    finish:
      outcome: no-action
      message: >-
        No network in ${steps.links.table} is routed over ${steps.links.primary}; BGP may have failed over by itself. Check
        the load of the backup and routes of prefix lists, and tell the carrier.
  - assert: size(vars.networks) <= limits.maxRoutes
    message: >-
      ${size(vars.networks)} routes go over the link, and a run moves ${limits.maxRoutes} at most. Withdraw them by BGP at your router.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Route over ${steps.links.backup}
      finding:
        object: ${steps.links.primary}
        cause: ${vars.networks.join(", ")} still go over ${steps.links.primary}.
        advice: >-
          It would route them over ${steps.links.backup} (${steps.links.kind}). Check whether the link is really down and not just
          one of its tunnels or connections, and the load: a VPN tunnel usually carries 1.25 Gbit/s at most.
        before: ${steps.links.primary}
        after: ${steps.links.backup}

  # Change.
  - id: move
    title: Route over ${steps.links.backup}
    gate: >-
      Route ${vars.networks.join(", ")} over ${steps.links.backup} (${steps.links.kind})? It has to carry all of that traffic,
      and lead to the same site, which Tasuki cannot check. Your site has to answer over it too. The routes do not switch back
      automatically.
    lock: route-table/${steps.links.table}
    steps:
      - id: statics
        foreach: { in: steps.routes.static, as: network, max: "${limits.maxRoutes}" }
        steps:
          - id: replace
            title: Point ${network} at the backup
            action: aws.call
            with: { service: ec2, operation: ReplaceTransitGatewayRoute,
                    params: { transitGatewayRouteTableId: "${steps.links.table}", destinationCidrBlock: "${network}",
                              transitGatewayAttachmentId: "${steps.links.backup}" } }
            undo:
              - id: replaceBack
                title: Point it at the first link again
                action: aws.call
                with: { service: ec2, operation: ReplaceTransitGatewayRoute,
                        params: { transitGatewayRouteTableId: "${steps.links.table}",
                                  destinationCidrBlock: "${network}", transitGatewayAttachmentId: "${steps.links.primary}" } }
      - id: learnts
        foreach: { in: steps.routes.learnt, as: network, max: "${limits.maxRoutes}" }
        steps:
          - id: cover
            title: Cover ${network} with a static route
            action: aws.call
            with: { service: ec2, operation: CreateTransitGatewayRoute,
                    params: { transitGatewayRouteTableId: "${steps.links.table}", destinationCidrBlock: "${network}",
                              transitGatewayAttachmentId: "${steps.links.backup}" } }
            undo:
              - id: uncover
                title: Delete the static route
                action: aws.call
                with: { service: ec2, operation: DeleteTransitGatewayRoute,
                        params: { transitGatewayRouteTableId: "${steps.links.table}",
                                  destinationCidrBlock: "${network}" } }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute"
    run: link-switch-track
    wait: false
    with: { routeTable: "${steps.links.table}", primary: "${steps.links.primary}", backup: "${steps.links.backup}",
            statics: "${steps.routes.static}", learnts: "${steps.routes.learnt}", alarm: "${params.alarm}", host: "${params.host}",
            port: "${params.port}" }
    on-failure: continue

  # Verify.
  - id: moved
    title: The routes over the backup are active
    action: aws.call
    with: { service: ec2, operation: SearchTransitGatewayRoutes,
            params: { transitGatewayRouteTableId: "${steps.links.table}",
                      filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${steps.links.backup}"] } ] } }
    keep:
      active: result.routes.filter(r, r.destinationCidrBlock in vars.networks && r.state == "active").map(r, r.destinationCidrBlock)
    until: vars.networks.all(n, n in result.active)
    status: 'active routes over the backup: ${listed(result.active, "none")}'
    within: 5m
  - id: answers
    title: Your site answers
    when: params.host.hasValue()
    action: tcp.probe
    with: { host: "${params.host.value()}", port: "${params.port}" }
    until: result.ok
    status: '${result.ok ? "a connection succeeds" : "no connection: " + result.error}'
    within: 5m
  - finish:
      outcome: done
      message: >-
        The routes go over ${steps.links.backup}. ${!params.host.hasValue() ? "No connection was tested: try one. " : ""}Tell the carrier.
        To go back, in ${steps.links.table} delete the static routes (${listed(steps.routes.learnt, "none")}), and point these at
        ${steps.links.primary}: ${listed(steps.routes.static, "none")}.
