guard: route-over-backup
title: The network still has its static route over the backup
parameters:
  routeTable: { type: string, max: 100, description: The route table of the Transit Gateway }
  backup: { type: string, max: 100, description: The attachment that took over }
  network: { type: string, description: The destination of the route }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: present
    action: aws.call
    with: { service: ec2, operation: SearchTransitGatewayRoutes, region: "${params.region}",
            params: { transitGatewayRouteTableId: "${params.routeTable}",
                      filters: [ { name: attachment.transit-gateway-attachment-id, values: ["${params.backup}"] } ] } }
    keep: { same: 'result.routes.exists(r, r.destinationCidrBlock == params.network && r.type == "static" && r.state != "deleted")' }
  - { id: unchanged, assert: steps.present.same, message: "Somebody has changed or deleted the route of ${params.network}." }
