test: namespace-cost-cap
given:
  params: { namespace: ml }
  answers:
    rise: { found: true, value: 96.5, samples: [{ labels: { namespace: ml }, value: 96.5 }, { labels: { namespace: shop }, value: -2 }] }
    pods: { items: [{ phase: Running }, { phase: Running }, { phase: Pending }, { phase: Succeeded }] }
    earlier: {}
    cap: { uid: u1 }
    enforced: { status: { used: { pods: "3" } } }
cases:
  - name: an anomaly of OpenCost proposes it
    alert: { name: OpenCostAnomalyDetected, labels: { cluster: prod-a } }
    expect: { starts: { start: propose } }
  - name: diagnose names those that cost more
    mode: diagnose
    params: { namespace: "" }
    expect: { outcome: done, ran: [], message: "has risen: ml +96. A namespace" }
  - name: no namespace is capped that nobody named
    params: { namespace: "" }
    expect: { outcome: refused, ran: [], message: ml +96 }
  - name: the cap leaves room for a rollout, and does not count pods that have ended
    responders: [{ at: cap, by: hanako, approve: true }, { at: cap, by: taro, approve: true }]
    expect: { outcome: done, ran: [cap], states: { track: done }, inputs: { cap: { manifest: { spec: { hard: { pods: "4" } } } } } }
  - name: an undo deletes the quota
    answers: { enforced: { error: denied } }
    responders: [{ at: cap, by: hanako, approve: true }, { at: cap, by: taro, approve: true }, { at: enforced, by: taro, choose: undo, reason: a sale }]
    expect: { undone: [cap], inputs: { cap/undo/lift: { uid: u1 } } }
  - name: no metrics are not taken for no cost
    answers: { rise: {} }
    expect: { outcome: handed-over, ran: [] }
  - name: a small rise needs nothing
    params: { rise: 100 }
    expect: { outcome: no-action, ran: [] }
  - name: the pods end before approval
    answers: { namespace-costs-more/latest/rise: [{ found: true, value: 96.5 }, { found: true }] }
    responders: [{ at: cap, by: hanako, approve: true }, { at: cap, by: taro, approve: true }]
    expect: { outcome: no-action, ran: [] }
