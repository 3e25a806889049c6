test: gated
cases:
  - name: a read has no answer, so the approver is never asked
    responders: [{ at: aside, by: hanako, approve: true }]
    expect: { outcome: done }
  - name: the requester approves
    answers: { look: { name: n1 } }
    responders: [{ at: aside, by: hanako, approve: true }]
    expect: { outcome: done }
    requester: hanako
  - name: a gate gets an order
    answers: { look: { name: n1 } }
    responders: [{ at: aside, by: hanako, choose: retry }]
    expect: { outcome: done }
  - name: the approver comes after the request has expired
    answers: { look: { name: n1 } }
    responders: [{ at: aside, by: hanako, approve: true, after: 2h }]
    expect: { outcome: done }
  - name: a retry names an unknown input
    answers: { look: { name: n1 }, aside: { error: denied } }
    responders: [{ at: aside, by: hanako, approve: true }, { at: aside, by: taro, choose: retry, input: { colour: red } }]
    expect: { outcome: done }
  - name: the run does something else
    answers: { look: { name: n1 } }
    responders: [{ at: aside, by: hanako, approve: false, reason: not now }]
    expect: { outcome: done, ran: [aside], message: all is well }
