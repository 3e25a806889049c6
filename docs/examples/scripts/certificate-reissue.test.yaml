test: certificate-reissue
given:
  params: { host: app-1.example.com }
cases:
  - name: it is issued once even if the worker dies
    answers:
      valid: { exitCode: 1 }
      issue: { crash: after }
    responders: [{ at: renew, by: hanako, approve: true }]
    expect: { outcome: done, ran: [issue, restart] }
  - name: a valid certificate stays
    answers:
      valid: { exitCode: 0 }
    expect: { outcome: no-action, ran: [] }
