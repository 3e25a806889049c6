runbook: hybrid-link-failover
story:
  en: Direct Connect is down, and a static route still sends the traffic for the data centre there.
  ja: Direct Connect がダウンしましたが、静的ルートがデータセンター向けの通信を送り続けています。
aws:                                      # moto attaches no Direct Connect
  resources:
    routes:
      site: { Over: tgw-attach-0d }
  answers:
    - operation: ec2:DescribeTransitGatewayAttachments
      answer:
        TransitGatewayAttachments:
          - { TransitGatewayAttachmentId: tgw-attach-0d, TransitGatewayId: tgw-01, ResourceType: direct-connect-gateway, State: available }
          - { TransitGatewayAttachmentId: tgw-attach-0b, TransitGatewayId: tgw-01, ResourceType: vpn, ResourceId: vpn-01, State: available }
    - { operation: "ec2:DescribeVpnConnections", answer: { VpnConnections: [{ VgwTelemetry: [{ Status: UP }] }] } }
    - { operation: "ec2:DescribeTransitGatewayRouteTables", answer: { TransitGatewayRouteTables: [{ TransitGatewayRouteTableId: tgw-rtb-01 }] } }
    - operation: ec2:SearchTransitGatewayRoutes
      resource: routes/site
      while: { Over: "${request.Filters.0.Values.0}" }
      answer: { Routes: [{ DestinationCidrBlock: 10.8.0.0/16, Type: static, State: active }] }
    - { operation: "ec2:SearchTransitGatewayRoutes", answer: {} }
    - { operation: "ec2:ReplaceTransitGatewayRoute", resource: routes/site, set: { Over: "${request.TransitGatewayAttachmentId}" }, answer: {} }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [direct-connect-$ROUND] }, answer: {} }
watch:
  route: { resource: routes/site }
alert:
  source: cloudwatch
  name: direct-connect-$ROUND
  account: "123456789012"
  labels: { namespace: AWS/DX, metric: ConnectionState, ConnectionId: dxcon-01 }
finding: [10.8.0.0/16, route them over tgw-attach-0b]
params: { host: 127.0.0.1, port: $WEB_PORT }
kill-at: ec2:ReplaceTransitGatewayRoute
repeats: ["ec2:ReplaceTransitGatewayRoute"]
recovered: ['vars.route.Over == "tgw-attach-0b"']
undo:
  at: ec2:ReplaceTransitGatewayRoute
  restores: [vars.route.Over]
