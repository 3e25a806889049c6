test: link-switch-back
given:
  params: { routeTable: tgw-rtb-1, primary: tgw-attach-1, backup: tgw-attach-2, statics: [10.1.0.0/16, 10.3.0.0/16], learnts: [10.2.0.0/16],
            alarm: dx, host: 10.1.0.5 }
  answers:
    link-alarm-is-ok/alarms: { metricAlarms: [{ stateValue: OK, stateUpdatedTimestamp: now-1h }] }
    routes:
      routes: [{ destinationCidrBlock: 10.1.0.0/16, type: static }, { destinationCidrBlock: 10.2.0.0/16, type: static },
               { destinationCidrBlock: 10.9.0.0/16, type: static }]
    route-over-backup/present:
      routes: [{ destinationCidrBlock: 10.1.0.0/16, type: static }, { destinationCidrBlock: 10.2.0.0/16, type: static }]
    moved: { routes: [{ destinationCidrBlock: 10.1.0.0/16, state: active }, { destinationCidrBlock: 10.2.0.0/16, state: active }] }
    answers: { ok: true }
  responders: [{ at: move, by: hanako, approve: true }, { at: move, by: jiro, approve: true }]
cases:
  - name: diagnose names the networks
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "10.1.0.0/16, 10.2.0.0/16 still go over tgw-attach-2" }
  - name: only the routes of the failover that nobody has changed are taken back
    expect:
      outcome: done
      ran: [statics.0/replace, learnts.0/uncover]
      inputs:
        statics.0/replace: { params: { destinationCidrBlock: 10.1.0.0/16, transitGatewayAttachmentId: tgw-attach-1 } }
        learnts.0/uncover: { params: { destinationCidrBlock: 10.2.0.0/16 } }
  - name: routes that are switched back already need nothing
    answers: { routes: { routes: [{ destinationCidrBlock: 10.1.0.0/16, type: propagated }] } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: if BGP does not announce a network, all routes return to the backup
    answers: { moved: { routes: [{ destinationCidrBlock: 10.1.0.0/16, state: active }] } }
    expect:
      outcome: failed
      undone: [learnts.0/uncover, statics.0/replace]
      inputs: { learnts.0/uncover/undo/cover: { params: { transitGatewayAttachmentId: tgw-attach-2 } } }
  - name: so do they if the site does not answer
    answers: { answers: { ok: false, error: timed out } }
    expect: { outcome: failed, undone: [learnts.0/uncover, statics.0/replace] }
  - name: a link that has flapped during the approval is not used
    answers:
      link-alarm-is-ok/alarms:
        - { metricAlarms: [{ stateValue: OK, stateUpdatedTimestamp: now-1h }] }
        - { metricAlarms: [{ stateValue: OK, stateUpdatedTimestamp: now-1m }] }
    expect: { outcome: no-action, ran: [], message: has not been OK }
  - name: a route that is changed during the approval is not deleted
    answers: { route-over-backup/present: { routes: [{ destinationCidrBlock: 10.1.0.0/16, type: static }] } }
    more-responders: [{ at: learnts.0/uncover, by: taro, choose: undo, reason: the network team is at work }]
    expect: { outcome: failed, ran: [statics.0/replace], undone: [statics.0/replace] }
