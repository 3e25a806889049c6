test: provider-switch-track
given:
  target: { name: prod-a }
  params: { namespace: shop, deployment: pay, configMap: pay, key: provider, from: stripe, to: adyen }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { data: { provider: adyen } }
        - { error: transient }
        - { data: { provider: stripe } }
    expect: { outcome: done, ran: [], within: 1h, message: no longer adyen }
  - name: an object that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { data: { provider: adyen } }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
