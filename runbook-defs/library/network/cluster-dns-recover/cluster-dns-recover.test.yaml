test: cluster-dns-recover
given:
  target: { name: prod-a }
  params: { steady: 5s }
  answers:
    control: {}
    kubernetes.workload: { selector: k8s-app=kube-dns, desired: 2, available: 2, done: true, rolls: true, kept: 1, needed: 1 }
    fleet: { items: [{ name: n1 }, { name: n2, labels: { eks.amazonaws.com/compute-type: auto } }] }
    ready: { done: true, available: 2 }
    bad: { found: true, value: 12.5 }
    log: {}
    before: { data: { Corefile: old } }
    first: { found: true }
    low: { found: true, value: 0.1 }
  responders: [{ at: mend, by: hanako, approve: true }]
cases:
  - name: diagnose says how many answers fail
    mode: diagnose
    params: { busy: true }
    responders: []
    expect: { outcome: done, ran: [], message: "slow: 12 %. It would scale it to 4" }
  - name: the diagnosis of a schedule ends with the cause if it may not read CoreDNS
    mode: diagnose
    requester: "schedule:cluster-dns-recover"
    answers: { kubernetes.workload: { error: denied, message: deployments is forbidden } }
    responders: []
    expect: { outcome: failed, message: deployments is forbidden }
  - name: the diagnosis of an alert ends with the cause if the cluster never answers
    mode: diagnose
    requester: "alert:main"
    answers: { kubernetes.workload: { error: transient, message: connection refused } }
    responders: []
    expect: { outcome: failed, message: connection refused }
  - name: what nothing explains is restarted
    expect: { outcome: done, verified: true, ran: [restart], message: "Before the change: 12 %" }
  - name: answers that still fail hold the run
    answers: { low: { found: true, value: 12.5 } }
    more-responders: [{ at: answers/low, by: taro, choose: abort, reason: they still fail }]
    expect: { outcome: aborted, ran: [restart] }
  - name: healthy pods without an error rate are not verified
    answers: { first: {} }
    expect: { outcome: done, verified: false, message: NOT checked }
  - name: an undo reverts Corefile and replicas
    params: { busy: true, corefile: new }
    answers: { ready: { error: denied } }
    more-responders: [{ at: healthy/ready, by: taro, choose: undo, reason: worse }]
    expect:
      ran: [restore, grow, restart]
      undone: [grow, restore]
      inputs: { restore/undo/unrestore: { patch: { data: { Corefile: old } } }, grow/undo/shrink: { replicas: 2 } }
  - name: a broken Corefile is not restarted into
    answers: { log: { containers: [{ text: "/etc/coredns/Corefile:4 - Error during parsing" }] } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: Error during parsing }
  - name: a silent upstream is handed over
    answers: { log: { containers: [{ text: "[ERROR] plugin/errors: read udp 10.0.1.9:4711->10.0.0.2:53: i/o timeout" }] } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: "10.0.0.2:53" }
  - name: a DNS that is healthy is left alone
    answers: { bad: { found: true } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: it recovers before approval
    answers: { dns-fails/latest/bad: [{ found: true, value: 12.5 }, { found: true }] }
    expect: { outcome: no-action, ran: [], message: healthy again }
  - name: a restart that would leave no pod is refused
    answers: { workload-may-roll/current: { rolls: true, available: 1, kept: 0, needed: 1 } }
    more-responders: [{ at: restart, by: taro, choose: abort, reason: too few }]
    expect: { outcome: aborted, ran: [] }
  - name: latency counts as overload
    alert: { name: CoreDNSLatencyHigh, labels: { cluster: prod-a } }
    expect: { starts: { params: { busy: true } } }

  - name: a cluster of Auto Mode has no Deployment of CoreDNS, and is handed over
    answers:
      fleet: { items: [{ name: n1, labels: { eks.amazonaws.com/compute-type: auto } }] }
    responders: []
    expect: { outcome: handed-over, ran: [], message: runs CoreDNS on each node }
  - name: a Corefile that a controller would revert is handed over
    params: { corefile: new }
    answers: { control: { reverts: true, where: { en: "The manifest is in platform.git." } } }
    responders: []
    expect: { outcome: handed-over, message: platform.git, ran: [] }
  - name: replicas that an autoscaler would set back are handed over
    params: { busy: true }
    answers: { control: { reverts: true, where: { en: "Change it in HorizontalPodAutoscaler kube-system/coredns." } } }
    responders: []
    expect: { outcome: handed-over, message: HorizontalPodAutoscaler, ran: [] }
