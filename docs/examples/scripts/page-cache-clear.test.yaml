test: page-cache-clear
cases:
  - name: only running pods are cleared
    answers:
      web: { items: [{ name: web-a, phase: Pending }, { name: web-b, phase: Running }] }
      ready: { ready: true }
    responders: [{ at: pods, by: hanako, approve: true }]
    expect: { outcome: done, ran: [pods.0/clear], inputs: { pods.0/clear: { pod: web-b } } }
