test: target-removal-track
given:
  params: { targetGroup: "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/api/73e2", id: i-0a, port: 8080 }
  answers:
    inForce: { targetHealthDescriptions: [{ target: { id: i-0b, port: 8080 }, targetHealth: { state: healthy } }] }
    instance: { reservations: [{ instances: [{ state: { name: stopped } }] }] }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it ends when the target is registered again
    answers:
      inForce:
        - {}
        - { error: transient }
        - { targetHealthDescriptions: [{ target: { id: i-0a, port: 8080 }, targetHealth: { state: initial } }] }
    expect: { outcome: done, ran: [], within: 1h, message: is registered again }
  - name: a target group that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [], message: target group is gone }
  - name: it ends when the instance is terminated
    answers:
      instance:
        - { reservations: [{ instances: [{ state: { name: running } }] }] }
        - { reservations: [{ instances: [{ state: { name: terminated } }] }] }
    expect: { outcome: done, ran: [], within: 1h, message: i-0a is terminated }
  - name: it ends when the task behind an address is replaced
    params: { id: 10.0.1.17 }
    answers:
      address: { networkInterfaces: [{ networkInterfaceId: eni-1 }] }
      interface: [{ networkInterfaces: [{ networkInterfaceId: eni-1 }] }, {}]
    expect: { outcome: done, ran: [], within: 1h, message: is deleted }
  - name: an address outside of the account is not taken for gone
    params: { id: 192.168.0.5 }
    answers: { address: {}, inForce: [{}, { error: denied }] }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 25h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind] }
  - name: a target that drains, or has another port, is not taken for registered
    answers:
      inForce:
        - targetHealthDescriptions:
            - { target: { id: i-0a, port: 8080 }, targetHealth: { state: draining } }
            - { target: { id: i-0a, port: 9090 }, targetHealth: { state: healthy } }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 1h }]
    expect: { outcome: aborted, ran: [] }
