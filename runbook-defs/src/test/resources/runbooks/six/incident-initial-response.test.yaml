test: incident-initial-response
given:
  params: { incident: INC-2026-0142, summary: Checkout fails for most users, service: shop, userImpact: most }
  answers:
    firing: { alerts: [], names: [CheckoutErrors] }
    hit: { found: true, usedBy: [web] }
    candidates: { ids: [node-replace] }
    ticket: { changed: true, id: OPS-1, url: "https://tracker.example/OPS-1" }
    channel: { changed: true, channel: C012AB3CD }
    announce: { channel: C012AB3CD, message: "1.2" }
    csirt: { messageId: m1 }
    page: { changed: true }
    answered: { acknowledged: true }
  responders:
    - { at: triage, by: hanako, answer: { severity: sev1, commander: hanako } }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [] }
  - name: everybody hears of it
    expect: { outcome: done, ran: [ticket, channel, announce, page], outputs: { severity: sev1, ticket: "https://tracker.example/OPS-1" } }
  - name: without Slack the page still goes out
    answers: { channel: { error: denied } }
    expect: { outcome: done, ran: [ticket, page] }
  - name: an attacker brings CSIRT in
    responders:
      - { at: triage, by: hanako, answer: { severity: sev2, security: true, commander: hanako } }
    expect: { outcome: done, ran: [ticket, channel, announce, csirt, page] }
  - name: nobody answers, and somebody calls
    answers: { answered: { acknowledged: false } }
    responders:
      - { at: triage, by: hanako, answer: { severity: sev1, commander: hanako } }
      - { at: call, by: hanako, answer: {} }
    expect: { outcome: done, asked: [triage, call] }
  - name: nobody is hit
    responders:
      - { at: triage, by: hanako, answer: { severity: sev4, commander: hanako } }
    expect: { outcome: no-action, ran: [] }
