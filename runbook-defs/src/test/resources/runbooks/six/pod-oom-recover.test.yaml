test: pod-oom-recover
given:
  target: { name: prod-a, kind: cluster, environment: production }
  params: { namespace: shop, name: api, container: api, steady: 5m }
  answers:
    identity: { account: "111122223333" }
    freeze: { frozen: false }
    health: { events: [] }
    workload: { name: api, replicas: 3, readyReplicas: 3, managed: true, containers: [ { name: api, memoryLimitBytes: 536870912 } ] }
    pods: { items: [ { name: api-1, lastTermination: OOMKilled, nodeName: n1 } ] }
    pressed: { items: [] }
    usage: { found: true, value: 530000000 }
    workload-spare: { holds: true }
    tidy: { changed: true }
    pause: { changed: true }
    raise: { changed: true, memoryLimitBefore: 512Mi }
    restart: { changed: true }
    leak: { changed: true, id: OPS-1 }
    whole/before: { replicas: 3, revision: 7 }
    whole/pods: { replicas: 3, readyReplicas: 3, updatedReplicas: 3 }
    calm: { items: [] }
  responders:
    - { at: plan, by: hanako, answer: { way: raise, memoryLimit: 1Gi } }
    - { at: raise, by: taro, approve: true }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [] }
  - name: a higher limit
    expect: { outcome: done, ran: [tidy, pause, raise], outputs: { way: raise } }
  - name: a restart and a ticket for the leak
    responders:
      - { at: plan, by: hanako, answer: { way: restart } }
      - { at: restart, by: taro, approve: true }
    expect: { outcome: done, ran: [tidy, pause, restart, leak] }
  - name: nothing was killed
    answers: { pods: { items: [] } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: more than twice is refused
    responders:
      - { at: plan, by: hanako, answer: { way: raise, memoryLimit: 2Gi } }
    expect: { outcome: refused, message: more than twice, ran: [] }
