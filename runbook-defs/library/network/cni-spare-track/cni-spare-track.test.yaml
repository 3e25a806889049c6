test: cni-spare-track
given:
  target: { name: prod-a, eks: shop }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it ends when the setting has another value
    answers: { inForce: { addon: { configurationValues: '{"env":{"WARM_IP_TARGET":"20"}}' } } }
    expect: { outcome: done, ran: [], within: 2h }
  - name: the setting is recognised in JSON and in YAML
    answers:
      inForce:
        - addon: { configurationValues: '{"env":{"WARM_IP_TARGET":"2","MINIMUM_IP_TARGET":"10"}}' }
        - addon: { configurationValues: "env:\n  WARM_IP_TARGET: '2'" }
        - error: denied
    responders: [{ at: inForce, by: taro, choose: abort, leave: true, reason: it stays, after: 26h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind] }
