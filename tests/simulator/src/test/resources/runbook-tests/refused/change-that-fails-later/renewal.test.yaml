test: renewal
given:
  target: { name: prod-a }
  answers:
    renew: [ { update: { id: u1 } }, { update: { id: u2 } } ]
  responders:
    - { at: renew, by: hanako, approve: true }
cases:
  - name: nobody is there once it has failed
    answers: { renewed: { update: { status: Failed } } }
    expect: { outcome: done }
  - name: a retry repeats the look alone
    answers: { renewed: [ { update: { status: Cancelled } }, { update: { status: Successful } } ] }
    responders:
      - { at: renew, by: hanako, approve: true }
      - { at: renewed, by: hanako, choose: retry }
    expect: { outcome: done, ran: [renew, renew] }
