test: k8s-audit-falco-restore
given:
  target: { name: prod-a, eks: shop }
  answers:
    cluster: { cluster: { logging: { clusterLogging: [{ enabled: true, types: [authenticator] }, { types: [audit] }] } } }
    falco: { items: [{ replicas: 6, readyReplicas: 4 }] }
    trail: {}
    before: {}
    enable: { update: { id: u1 } }
    update: { update: { status: Successful } }
    arrives: [{}, { events: [{}] }]
    watching: { ready: true }
  responders: [{ at: enable, by: hanako, approve: true }, { at: enable, by: taro, approve: true }]
cases:
  - name: diagnose says what is off
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "off: audit. Ready pods of Falco: 4 of 6" }
  - name: the log is switched on, and Falco is restarted
    more-responders: [{ at: restart, by: hanako, approve: true }]
    expect:
      outcome: done
      ran: [enable, restart]
      inputs: { enable: { params: { logging: { clusterLogging: [{ enabled: true, types: [audit] }] } } } }
  - name: an abort leaves the log on
    more-responders: [{ at: restart, by: taro, choose: abort, reason: later }]
    expect: { outcome: aborted, ran: [enable], undone: [] }
  - name: a cluster without Falco whose logs are on needs nothing
    params: { logs: [authenticator] }
    answers: { falco: {} }
    responders: []
    expect: { outcome: no-action, ran: [], message: on 0 nodes }
  - name: someone switches it on before approval
    answers:
      falco: {}
      k8s-audit-broken/latest/cluster: [{}, { cluster: { logging: { clusterLogging: [{ enabled: true, types: [audit, authenticator] }] } } }]
    expect: { outcome: no-action, ran: [], message: on again }
  - name: switching the audit log off proposes it
    alert:
      source: eventbridge
      name: AWS API Call via CloudTrail
      labels: { eventName: UpdateClusterConfig }
      detail: { requestParameters: { name: prod-a, logging: { clusterLogging: [{ enabled: false, types: [audit] }] } } }
    expect: { starts: { start: propose } }
  - name: a Falco that does not roll out proposes it
    alert: { name: KubeDaemonSetRolloutStuck, labels: { cluster: prod-a, namespace: security, daemonset: falco } }
    expect: { starts: { params: { namespace: security } } }
  - name: a Falco that cannot be scraped proposes it
    alert: { name: TargetDown, labels: { cluster: prod-a, job: falco-metrics } }
    expect: { starts: { start: propose } }
