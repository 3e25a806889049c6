test: cost-commitment-review
given:
  answers:
    plans:
      savingsPlans:
        - { savingsPlanArn: "arn:aws:savingsplans::111122223333:savingsplan/a", state: active, savingsPlanType: Compute, commitment: "12.5",
            currency: USD, start: "2025-01-12T00:00:00.000Z", end: "2026-01-12T00:00:00.000Z" }
        - { state: active, start: "2025-01-12T00:00:00.000Z", end: "2026-01-12T00:00:00.000Z", tags: { "tasuki:decided": let-end } }
        - { state: retired, start: "2024-01-12T00:00:00.000Z", end: "2025-01-12T00:00:00.000Z" }
    reserved:
      reservedInstances:
        - { reservedInstancesId: r1, state: retired, instanceType: m5.large, instanceCount: 4, end: now-2d }
        - { reservedInstancesId: r2, state: active, end: now+200d }
    planUse: { total: { utilization: { utilizationPercentage: "61.25" } } }
    reservedUse: { error: invalid }
    advice: {}
  responders:
    - { at: decision, by: hanako, answer: { choice: let-end, proof: FIN-7 } }
    - { at: record, by: taro, approve: true }
cases:
  - name: a plan that is about to end proposes it
    alert: { source: eventbridge, name: Savings Plans State Change Alert, account: "111122223333",
             detail: { currentState: active, nextState: retired } }
    expect: { starts: { start: propose } }
  - name: diagnose names what ends, and how much was used
    mode: diagnose
    responders: []
    expect:
      outcome: done
      ran: []
      message: "undecided: Compute Savings Plan 12.5 USD/h (2026-01-12), RI 4 × m5.large (2026-01-03). Percent used in 30 days: Savings Plans 61, Reserved Instances unknown"
  - name: a renewal that is queued is recorded on both kinds
    answers: { after/plans: { savingsPlans: [{ state: queued }] } }
    responders: [{ at: decision, by: hanako, answer: { choice: renewed, proof: FIN-7 } }, { at: record, by: taro, approve: true }]
    expect: { outcome: done, ran: [eachPlan.0/tagPlan, tagReserved], inputs: { tagReserved: { params: { resources: [r1] } } } }
  - name: a renewal that AWS does not show is not recorded
    responders: [{ at: decision, by: hanako, answer: { choice: renewed, proof: FIN-7 } }]
    expect: { outcome: refused, ran: [], message: no commitment that is queued }
  - name: an undo removes the tags
    answers: { recorded/plans: { error: denied } }
    more-responders: [{ at: recorded/plans, by: taro, choose: undo, reason: wrong account }]
    expect: { undone: [tagReserved, eachPlan.0/tagPlan] }
  - name: someone else decides before approval
    answers:
      commitment-undecided/latest/plans: {}
      commitment-undecided/latest/reserved: [{ reservedInstances: [{ state: active, end: now }] }, { reservedInstances: [{ state: active, end: now }] }, {}]
    expect: { outcome: no-action, ran: [] }
