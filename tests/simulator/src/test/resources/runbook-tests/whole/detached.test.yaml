test: detached
cases:
  - name: the case ends with its own run
    expect: { outcome: done, ran: [child/first] }
