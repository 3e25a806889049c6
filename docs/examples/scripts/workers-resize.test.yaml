test: workers-resize
given:
  params: { workers: 8 }
  answers:
    fleet: { hosts: [app-1.example.com, app-2.example.com] }
    healthy: { exitCode: 0 }
  responders: [{ at: waves, by: hanako, approve: true }]
cases:
  - name: one approval covers all waves
    expect: { outcome: done, asked: [waves], ran: [waves.0/hosts.0/restart, waves.1/hosts.0/restart] }
  - name: an unhealthy first host is restored and the others are spared
    answers:
      healthy: { exitCode: 3 }
    expect: { outcome: failed, ran: [waves.0/hosts.0/restart], undone: [waves.0/hosts.0/restart] }
