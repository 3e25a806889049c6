test: web-configure
given:
  answers:
    check: { forecast: true, changed: 0 }
  responders: [{ at: play, by: hanako, approve: true }]
cases:
  - name: it asks although the check shows no change
    answers:
      play: { outputs: { hosts: 2, done: 2, changed: 1, failed: 0, unreachable: 0, notRun: 0, unfinished: [] } }
    expect: { outcome: done, ran: [play], message: "2 hosts: 2 done (1 changed)." }
  - name: an unreachable host fails the run
    answers:
      play: { outputs: { hosts: 2, done: 1, changed: 1, failed: 0, unreachable: 1, notRun: 0, unfinished: [web-2] } }
    expect: { outcome: failed, message: "Unfinished: web-2" }
