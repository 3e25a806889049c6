test: traffic-shift-track
given:
  target: { name: prod-a }
  params: { zone: Z1, name: api.example.com, from: tokyo, to: osaka, before: "tokyo=200, osaka=100" }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { resourceRecordSets: [{ name: api.example.com., type: A, setIdentifier: tokyo, weight: 0 }] }
        - { error: transient }
        - { resourceRecordSets: [{ name: api.example.com., type: A, setIdentifier: tokyo, weight: 9 }] }
    expect: { outcome: done, ran: [], within: 1h, message: has a weight again }
  - name: an object that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { resourceRecordSets: [{ name: api.example.com., type: A, setIdentifier: tokyo, weight: 0 }] }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
