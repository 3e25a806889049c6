block: link-pair
title: Find a failing link of a Transit Gateway, its backup and its route table
summary: Refuses if the choice is ambiguous, or if no tunnel of the backup VPN is up.
region: ${params.region}
parameters:
  link: { type: string, description: Id or type of what fails }
  backup: { type: string, description: Id of an attachment; empty for the only other }
  routeTable: { type: string, description: Its id; empty for the only one }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: attachments
    action: aws.call
    with: { service: ec2, operation: DescribeTransitGatewayAttachments, limit: 1000, complete: true,
            params: { filters: [ { name: resource-type, values: [vpn, direct-connect-gateway] } ] } }
    keep:
      links: >-
        result.transitGatewayAttachments.filter(a, a.state == "available").map(a, {"id": a.transitGatewayAttachmentId,
        "gateway": a.transitGatewayId, "kind": a.resourceType, "resource": a.resourceId})
  - set: { failing: "steps.attachments.links.filter(a, params.link in [a.id, a.resource, a.kind])" }
  - set:
      others: >-
        steps.attachments.links.filter(a, params.backup in ["", a.id]
        && vars.failing.exists(f, f.id != a.id && f.gateway == a.gateway))
  - assert: size(vars.failing) == 1 && size(vars.others) == 1
    message: >-
      Name one attachment as "link", and another of the same Transit Gateway as "backup". Available:
      ${listed(steps.attachments.links.map(a, a.id + " (" + a.resource + ")"), "none")}.
  - id: tunnels
    when: vars.others[0].kind == "vpn"
    action: aws.call
    with: { service: ec2, operation: DescribeVpnConnections,
            params: { vpnConnectionIds: ["${vars.others[0].resource}"] } }
    keep: { up: 'result.vpnConnections.exists(c, c.vgwTelemetry.exists(t, t.status == "UP"))' }
  - assert: steps.tunnels.up.orValue(true)
    message: No tunnel of the backup ${vars.others[0].resource} is up either. Check the router of your site.
  - id: tables
    action: aws.call
    with: { service: ec2, operation: DescribeTransitGatewayRouteTables, limit: 1000, complete: true,
            params: { filters: [ { name: transit-gateway-id, values: ["${vars.failing[0].gateway}"] } ] } }
    keep: { ids: "result.transitGatewayRouteTables.map(t, t.transitGatewayRouteTableId)" }
  - set: { tables: 'steps.tables.ids.filter(id, params.routeTable in ["", id])' }
  - assert: size(vars.tables) == 1
    message: Give the table that your VPCs use as routeTable (${listed(steps.tables.ids, "there is none")}).
outputs:
  primary: vars.failing[0].id
  backup: vars.others[0].id
  kind: vars.others[0].kind
  table: vars.tables[0]
