test: scripted
given:
  answers: { back: [{ ok: false }, { ok: true }] }
  responders: [{ at: restart, by: hanako, approve: true }]
cases:
  - name: a worker dies before the start
    answers: { restart: { crash: before } }
    expect: { outcome: done, ran: [restart] }
  - name: a worker dies after the start
    answers: { restart: { crash: after } }
    expect: { outcome: done, ran: [restart] }
  - name: the script fails
    answers: { restart: { exitCode: 1 } }
    more-responders: [{ at: restart, by: taro, choose: abort }]
    expect: { outcome: aborted }
