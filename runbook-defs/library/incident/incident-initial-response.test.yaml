test: incident-initial-response
given:
  target: { name: prod-a }
  params: { summary: Checkout fails, service: shop, category: storage }
  answers:
    probes/claims: { items: [{ name: data, ready: false }] }
    around/health: {}
    around/alerts: { names: [ShopErrors] }
    around/freeze: {}
    service: { found: true, tier: tier-1, users: all customers, partners: [Example Bank], runbooks: [db-failover] }
    fitting: { ids: [release-rollback] }
    open: { id: INC-2026-0142 }
    incident: { title: Checkout fails, severity: SEV1, project: ops, language: en }
    ticket: { id: OPS-1, url: "https://tracker.example/OPS-1" }

cases:
  - name: a critical alert of a service starts it
    alert: { name: ShopErrors, severity: critical, cluster: prod-a, labels: { service: shop, severity: critical },
      annotations: { summary: Checkout fails, tasuki_impact: some } }
    expect: { starts: { target: prod-a, start: execute, params: { summary: Checkout fails, impact: some, alertName: ShopErrors } } }

  - name: a warning wakes nobody
    alert: { name: ShopSlow, severity: medium, cluster: prod-a, labels: { service: shop, severity: warning } }
    expect: { starts: false }

  - name: diagnose says whom it hits and calls nobody
    mode: diagnose
    expect: { outcome: done, message: "most (Example Bank, all customers). Found: PVC Pending 1. Not probed: nothing. Runbooks that fit: db-failover, release-rollback", ran: [] }

  - name: the incident is opened with its ticket and first news
    expect:
      outcome: done
      ran: [open, fact, news, ticket, link]
      inputs:
        open: { impact: most, atLeast: SEV2 }
        ticket: { key: INC-2026-0142, project: ops, severity: sev1 }
        link: { text: "https://tracker.example/OPS-1" }

  - name: a service that the catalogue cannot tell counts as most users, and a dead tracker holds nothing
    answers:
      service: { error: denied }
      ticket: { error: denied }
      probes/claims: { error: denied }
      incident: { project: ops, severity: SEV1, language: ja }
    expect:
      outcome: done
      ran: [open, fact, news]
      inputs:
        open: { impact: unknown, atLeast: SEV4 }
        fact: { text: "一次切り分けで検出: なし. 点検できなかった項目: PVC. 候補のランブック: release-rollback." }

  - name: an incident that is joined keeps its news and ticket
    answers:
      open: { id: INC-2026-0142, changed: false }
      incident: { project: ops, ticket: "https://tracker.example/OPS-1" }
    expect: { outcome: done, states: { fact: done, news: skipped, ticket: skipped } }

  - name: many ill nodes are SEV2 though no user is hit, and one of them is diagnosed
    params: { category: node, impact: none }
    answers:
      probes/nodes: { items: [{ name: n1 }, { name: n2 }, { name: n3, ready: true }] }
      kubernetes.list: { items: [] }
    expect:
      outcome: done
      message: Node NotReady 2/3 (n1)
      inputs: { open: { impact: none, atLeast: SEV2 } }
      states: { diagnose/node: done, diagnose/api: skipped, diagnose/each.0/join: done }

  - name: an alert that is over wakes nobody
    params: { alertName: ShopErrors }
    answers:
      incident-alert-fires/source: { firing: false }
    expect: { outcome: no-action, ran: [] }

  - name: the incident stays when its triage is stopped
    answers:
      incident: { error: denied }
    people:
      - { at: incident, by: hanako, choose: abort, reason: I go on by hand }
    expect: { outcome: aborted, ran: [open], undone: [] }

  - name: all is probed, and the API server and a crashing pod are diagnosed
    params: { category: all }
    target: { name: prod-a, eks: "" }     # so that both diagnoses end at once
    answers:
      probes/api: { ok: false }
      probes/nodes: { items: [{ name: n1, ready: true }] }
      probes/pods: { items: [{ namespace: shop, name: web-1, waiting: CrashLoopBackOff }] }
      probes/network: { items: [{ name: coredns-1 }] }
      probes/databases: { dbInstances: [{ dbInstanceIdentifier: orders, dbInstanceStatus: storage-full }] }
      kubernetes.workload: {}
    expect:
      outcome: done
      message: API NotReady, Pod CrashLoopBackOff 1 (shop/web-1), DNS/CNI NotReady 1, PVC Pending 1, RDS orders storage-full
      states: { diagnose/api: done, diagnose/pod: done, diagnose/node: skipped }
