runbook: link-switch-back
story:
  en: Direct Connect is up again, and a static route still sends the traffic for the data centre over the VPN.
  ja: Direct Connect は復旧しましたが、静的ルートがデータセンター向けの通信を VPN に送り続けています。
aws:                                      # moto attaches no Direct Connect
  resources:
    routes:
      back: { Over: tgw-attach-0b }
  answers:
    - operation: ec2:SearchTransitGatewayRoutes
      resource: routes/back
      while: { Over: "${request.Filters.0.Values.0}" }
      answer: { Routes: [{ DestinationCidrBlock: 10.8.0.0/16, Type: static, State: active }] }
    - { operation: "ec2:SearchTransitGatewayRoutes", answer: {} }
    - { operation: "ec2:ReplaceTransitGatewayRoute", resource: routes/back, set: { Over: "${request.TransitGatewayAttachmentId}" }, answer: {} }
    - operation: cloudwatch:DescribeAlarms
      when: { AlarmNames: [link-$ROUND] }
      answer: { MetricAlarms: [{ MetricName: ConnectionState, StateValue: OK, StateUpdatedTimestamp: "2026-01-05T09:00:00Z" }] }
watch:
  route: { resource: routes/back }
target: prod
params:
  { routeTable: tgw-rtb-01, primary: tgw-attach-0d, backup: tgw-attach-0b, statics: [10.8.0.0/16], alarm: link-$ROUND, host: 127.0.0.1,
    port: $WEB_PORT }
finding: [10.8.0.0/16, route them over tgw-attach-0d]
kill-at: ec2:ReplaceTransitGatewayRoute
repeats: ["ec2:ReplaceTransitGatewayRoute"]
recovered: ['vars.route.Over == "tgw-attach-0d"']
undo:
  at: ec2:ReplaceTransitGatewayRoute
  restores: [vars.route.Over]
