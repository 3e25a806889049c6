test: network-path-diagnose
given:
  params: { source: 10.0.1.17, destination: 10.0.2.8, port: 5432 }
  answers:
    path: { resources: [sg-0000000a, sg-0000000b], cause: { en: No inbound rule allows it. } }
cases:
  - name: diagnose blames the group that lost a rule, and not one that was tagged later
    mode: diagnose
    answers:
      each.0/history/trail: { events: [{ eventTime: "2026-01-05T08:50:00Z", eventName: CreateTags, username: billing }] }
      each.1/history/trail: { events: [{ eventTime: "2026-01-05T08:30:00Z", eventName: RevokeSecurityGroupIngress, username: taro }] }
    expect: { outcome: handed-over, ran: [], states: { blocked: done }, message: RevokeSecurityGroupIngress (taro) sg-0000000b }
  - name: without CloudTrail the rule is named, and no restore is proposed
    answers: { trail: { error: denied } }
    expect: { outcome: handed-over, states: { unexplained: done }, message: No inbound rule allows it }
  - name: an open path is no all-clear
    answers: { path: {} }
    expect: { outcome: handed-over, message: Check that the destination listens }
