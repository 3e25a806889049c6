test: incident-close-and-review
given:
  target: { name: prod-a, eks: prod-a, account: prod }
  incident: INC-2026-0142
  answers:
    incident-not-closed/incident: { phase: resolved }
    before: { phase: resolved, phaseSince: now, detected: now-2h, commander: hanako, service: shop }
    past: { detected: now-2h, runs: ["node-replace:prod-a:1"] }
    alerts: {}
    shifts: { items: [{ awayFrom: apne1-az2, startTime: now-3h }] }
    silences: {}
    nodes: { items: [{ name: n9, unschedulable: true, cordonedBy: "node-retire:prod-a:2 x" }] }
    entries: { accessEntries: ["arn:aws:iam::123456789012:role/admin"] }
    entry: { accessEntry: { createdAt: now-30d, type: STANDARD } }
    incident: { commander: hanako, missingFields: [occurred, cause, scope], review: full, reviewDue: now+7d, phaseSince: now, detected: now-2h }
    record: {}
    planned: { project: ops, todos: [{ number: 1, what: Alert on the disk, due: "2026-02-04" }, { number: 2, what: Old, ticket: OPS-2 }] }
    ticket: { id: OPS-3 }

cases:
  - name: diagnose names what is left, and not the cordon of another run
    mode: diagnose
    answers:
      nodes:
        items:
          - { name: n1, unschedulable: true, cordonedBy: "node-replace:prod-a:1 x" }
          - { name: n9, unschedulable: true, cordonedBy: "node-replace:prod-a:12 x" }
      silences: { error: denied }
    expect: { outcome: done, message: "Cleanup items: Node n1 cordon. Could not be checked: alertmanager.silence", ran: [] }

  - name: the incident commander fills in the report, action items get tickets, and it is closed
    responders:
      - { at: report/facts, by: hanako, answer: { cause: A full disk, scope: Checkout for 40 minutes, prevention: "Alert on the disk\n" } }
    expect:
      outcome: done
      ran: [found, report/fields.0/field, report/fields.1/field, report/fields.2/field, report/todos.0/todo, review,
        tickets.0/ticket, tickets.0/linked, close]
      inputs:
        found: { left: [], actions: [alertmanager.silence, "eks:CreateAccessEntry", kubernetes.cordon, "arc-zonal-shift:StartZonalShift"] }
        tickets.0/linked: { subject: "1", text: OPS-3 }

  - name: the review of an incident whose id begins with this one's does not count
    answers:
      incident: { commander: hanako, review: full, reviewDue: now+7d, phaseSince: now, detected: now-2h, todos: [{ number: 1, what: "INC-2026-01420: Hold the review (full)" }] }
      planned: {}
    expect: { outcome: done, ran: [found, review, close] }

  - name: its own review is not scheduled twice
    answers:
      incident: { commander: hanako, review: full, reviewDue: now+7d, phaseSince: now, detected: now-2h, todos: [{ number: 1, what: "INC-2026-0142: Hold the review (full)" }] }
      planned: {}
    expect: { outcome: done, ran: [found, close] }

  - name: a silence, a quarantine and new access keep it open
    answers:
      before: { phase: resolved, detected: now-2h, commander: hanako, changedTargets: [prod-b] }
      past: { detected: now-2h, changedBy: [kubernetes.quarantine] }
      silences: { silences: [{ id: s1, run: r }] }
      pods: { items: [{ namespace: shop, name: web-1 }] }
      entry: { accessEntry: { createdAt: now-1h, type: STANDARD } }
      incident: { obstacles: [Cleanup item l1] }
    expect:
      outcome: refused
      message: stays open. Cleanup item l1
      ran: [found]
      inputs:
        found:
          actions: []
          left: [Alertmanager silence s1 (r), Pod shop/web-1 quarantine, "EKS access entry arn:aws:iam::123456789012:role/admin"]

  - name: whatever else the shipped runbooks leave is found, in the cluster, the account or the record
    mode: diagnose
    answers:
      past:
        detected: now-2h
        runs: ["compromised-node-isolate:prod-a:1", "cost-anomaly-contain:prod:2", "third-party-outage-degrade:prod:3"]
        changedBy: [argocd.pause-autosync, kubernetes.taint-node]
        standing:
          - { runbook: admission-webhook-bypass, step: openMutating, line: Bypass, cleanUpMissed: true }
          - { runbook: cost-anomaly-contain, step: cap/lower, line: Cap }
          - { runbook: mesh-traffic-recover, step: shift, action: mesh.shift, line: Shift }
          - { runbook: release-rollback, step: back, action: kubernetes.rollout, line: Rollback }
      nodes: { items: [{ name: n1, taints: ["node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"] }] }
      syncs: { items: [{ metadata: { name: shop, annotations: { tasuki.dev/autosync-paused-by: r } } }, { metadata: { name: mail } }] }
      shifts: { items: [{ awayFrom: apne1-az1, resourceIdentifier: lb, startTime: now-1h }] }
      isolated: { networkInterfaces: [{ attachment: { instanceId: i-1 } }] }
      stopped: { reservations: [{ instances: [{ instanceId: i-2 }] }] }
      consumers: { eventSourceMappings: [{ eventSourceArn: q, state: Disabled, lastModified: now-1h }, { state: Disabled }] }
    expect:
      outcome: done
      message: >-
        Cleanup items: Argo CD shop autosync paused, Node n1 out-of-service, Zonal shift apne1-az1 lb, EC2 i-1 isolation,
        EC2 i-2 stopped, Lambda q Disabled, Bypass, Cap, Shift. Could not be checked: nothing

  - name: an alert that fires again keeps it open
    answers:
      alerts: { names: [ShopErrors] }
    expect: { outcome: refused, message: "still fire: ShopErrors", ran: [] }

  - name: an incident that is not resolved is refused
    answers:
      before: { phase: mitigating, commander: hanako }
    expect: { outcome: refused, message: is mitigating, ran: [] }

  - name: an incident that someone else has closed is left alone
    answers:
      incident-not-closed/incident: { phase: closed }
    expect: { outcome: no-action, ran: [] }

  - name: it stays open when the incident commander stops at the form
    responders:
      - { at: report/facts, by: hanako, choose: abort, reason: the cause is not known yet }
    expect: { outcome: aborted, ran: [found] }
