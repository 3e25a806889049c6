test: rivals
cases:
  - name: the second child waits for the lock
    expect: { outcome: done, ran: [early/first, early/second, late/first, late/second] }
  - name: a child that waits too long is held
    params: { soak: 40m }
    responders: [{ at: late/first, by: taro, choose: retry }]
    expect: { outcome: done, ran: [early/first, early/second, late/first, late/second] }
