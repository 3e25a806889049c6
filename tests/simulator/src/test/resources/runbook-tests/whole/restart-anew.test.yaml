test: restart-anew
cases:
  - name: a retry starts what failed after it was accepted anew, and people are asked again
    answers:
      after:
        - { replicas: 2, readyReplicas: 0 }
        - { replicas: 2, readyReplicas: 2 }
    responders:
      - { at: group, by: hanako, approve: true }
      - { at: after, by: hanako, choose: retry }
      - { at: group, by: ichiro, approve: true }
    expect:
      outcome: done
      ran: [restart, restart]
      asked: [group, group]
  - name: what only takes too long is read again, and not begun anew
    answers:
      after:
        - { replicas: 2, readyReplicas: 1 }
    responders:
      - { at: group, by: hanako, approve: true }
      - { at: after, by: hanako, choose: retry }
      - { at: after, by: hanako, choose: abort }
    expect: { outcome: aborted, ran: [restart], asked: [group] }
