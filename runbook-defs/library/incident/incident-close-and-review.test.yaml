test: incident-close-and-review
given:
  target: { name: prod-a, eks: prod-a }
  incident: INC-2026-0142
  answers:
    incident-not-closed/incident: { phase: resolved }
    before: { phase: resolved, phaseSince: now, detected: now-2h, commander: hanako, service: shop, runs: ["node-replace:prod-a:1"] }
    alerts: {}
    look/silences: {}
    look/nodes: { items: [{ name: n9, unschedulable: true, cordonedBy: "node-retire:prod-a:2 x" }] }
    look/entries: { accessEntries: ["arn:aws:iam::123456789012:role/admin"] }
    entry: { accessEntry: { createdAt: now-30d, type: STANDARD } }
    incident: { commander: hanako, missingFields: [occurred, cause, scope], review: full, reviewDue: now+7d, phaseSince: now, detected: now-2h }
    record: {}
    planned: { project: ops, todos: [{ number: 1, what: Alert on the disk, due: "2026-02-04" }, { number: 2, what: Old, ticket: OPS-2 }] }
    ticket: { id: OPS-3 }

cases:
  - name: diagnose names what is left, and not the cordon of another run
    mode: diagnose
    answers:
      look/nodes:
        items:
          - { name: n1, unschedulable: true, cordonedBy: "node-replace:prod-a:1 x" }
          - { name: n9, unschedulable: true, cordonedBy: "node-replace:prod-a:12 x" }
      look/silences: { error: denied }
    expect: { outcome: done, message: "Left behind: Node n1 cordon. Could not be looked for: alertmanager.silence", ran: [] }

  - name: the commander fills in the report, todos get tickets, and it is closed
    people:
      - { at: report/facts, by: hanako, answer: { cause: A full disk, scope: Checkout for 40 minutes, prevention: "Alert on the disk\n" } }
    expect:
      outcome: done
      ran: [found, report/fields.0/field, report/fields.1/field, report/fields.2/field, report/todos.0/todo, review,
        tickets.0/ticket, tickets.0/linked, close]
      inputs:
        found: { left: [], actions: [alertmanager.silence, "eks:CreateAccessEntry", kubernetes.cordon] }
        tickets.0/linked: { subject: "1", text: OPS-3 }

  - name: a silence, a quarantine and new access keep it open
    answers:
      before: { phase: resolved, detected: now-2h, commander: hanako, changedBy: [kubernetes.quarantine], changedTargets: [prod-b] }
      look/silences: { silences: [{ id: s1, run: r }] }
      look/pods: { items: [{ namespace: shop, name: web-1 }] }
      entry: { accessEntry: { createdAt: now-1h, type: STANDARD } }
      incident: { obstacles: [Leftover l1] }
    expect:
      outcome: refused
      message: stays open. Leftover l1
      ran: [found]
      inputs:
        found:
          actions: []
          left: [Alertmanager silence s1 (r), Pod shop/web-1 quarantine, "EKS access entry arn:aws:iam::123456789012:role/admin"]

  - name: an alert that fires again keeps it open
    answers:
      alerts: { names: [ShopErrors] }
    expect: { outcome: refused, message: "still fire: ShopErrors", ran: [] }

  - name: an incident that is not resolved is refused
    answers:
      before: { phase: mitigating, commander: hanako }
    expect: { outcome: refused, message: is mitigating, ran: [] }

  - name: an incident that somebody else has closed is left alone
    answers:
      incident-not-closed/incident: { phase: closed }
    expect: { outcome: no-action, ran: [] }

  - name: it stays open when the commander stops at the form
    people:
      - { at: report/facts, by: hanako, choose: abort, reason: the cause is not known yet }
    expect: { outcome: aborted, ran: [found] }
