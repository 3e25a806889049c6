test: tasks-anew
given:
  target: { name: prod }
cases:
  - name: an operation without a row runs once two people have approved
    answers:
      deploy: { service: { desiredCount: 3 } }
      steady: { services: [{ runningCount: 3 }] }
    responders: [{ at: deploy, by: hanako, approve: true }, { at: deploy, by: jiro, approve: true }]
    expect: { outcome: done, ran: [deploy] }
