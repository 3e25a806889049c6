test: hybrid-link-failover
given:
  params: { link: direct-connect-gateway }
  answers:
    attachments:
      transitGatewayAttachments:
        - { transitGatewayAttachmentId: tgw-attach-dx, resourceType: direct-connect-gateway, state: available }
        - { transitGatewayAttachmentId: tgw-attach-vpn, resourceType: vpn, resourceId: vpn-1, state: available }
    tunnels: { vpnConnections: [ { vgwTelemetry: [ { status: DOWN }, { status: UP } ] } ] }
    tables: { transitGatewayRouteTables: [ { transitGatewayRouteTableId: tgw-rtb-1 } ] }
    routes: { routes: [ { destinationCidrBlock: 10.8.0.0/16, type: static }, { destinationCidrBlock: 10.9.0.0/16, type: propagated } ] }
    moved: { routes: [ { destinationCidrBlock: 10.8.0.0/16, state: active }, { destinationCidrBlock: 10.9.0.0/16, state: active } ] }
cases:
  - name: diagnose names the networks and the backup
    mode: diagnose
    expect: { outcome: done, ran: [], message: route them over tgw-attach-vpn }
  - name: static and learnt routes move
    responders: [ { at: move, by: hanako, approve: true }, { at: move, by: taro, approve: true } ]
    expect: { outcome: done, ran: [statics.0/replace, learnts.0/cover], states: { track: done }, message: delete the static routes (10.9.0.0/16) }
  - name: an undo puts both back
    params: { host: files.example.com }
    answers: { answers: { error: denied } }
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
      - { at: answers, by: taro, choose: undo, reason: no help }
    expect:
      undone: [learnts.0/cover, statics.0/replace]
      inputs: { statics.0/replace/undo/replaceBack: { params: { transitGatewayAttachmentId: tgw-attach-dx } } }
  - name: a backup that is down is refused
    answers: { tunnels: { vpnConnections: [ { vgwTelemetry: [ { status: DOWN } ] } ] } }
    expect: { outcome: refused, ran: [] }
  - name: BGP has failed over by itself
    answers: { routes: {} }
    expect: { outcome: no-action, ran: [] }
  - name: the link comes back before approval
    params: { alarm: link }
    answers: { alarm-fires/alarms: [ {}, { metricAlarms: [ { stateValue: OK } ] } ] }
    responders: [ { at: move, by: hanako, approve: true }, { at: move, by: taro, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: an alarm names the VPN
    alert: { source: cloudwatch, name: tunnel, account: "111122223333", labels: { namespace: AWS/VPN, metric: TunnelState, VpnId: vpn-1 } }
    expect: { starts: { start: propose, params: { link: vpn-1 } } }
