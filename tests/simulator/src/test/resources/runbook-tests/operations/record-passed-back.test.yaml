test: record-passed-back
given:
  target: { name: prod }
  answers:
    change: { changeInfo: { id: C1 } }
    spread: { changeInfo: { status: INSYNC } }
  responders: [{ at: change, by: hanako, approve: true }, { at: change, by: jiro, approve: true }]
cases:
  - name: absent fields stay absent, and a zero that AWS sent stays
    answers:
      zone: { resourceRecordSets: [{ name: a.example.com., type: A, weight: 0, setIdentifier: blue }] }
    expect:
      outcome: done
      inputs:
        change:
          params:
            hostedZoneId: Z1
            changeBatch:
              changes:
                - { action: DELETE, resourceRecordSet: { name: a.example.com., type: A, weight: 0, setIdentifier: blue } }
                - { action: CREATE, resourceRecordSet: { name: a.example.com., type: A, weight: 0, setIdentifier: blue, ttl: 0 } }
