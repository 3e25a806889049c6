test: mesh-mtls-identity-recover
given:
  target: { name: prod-a }
  params: { namespace: shop }
  answers:
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    control: {}
    policies: { items: [{ metadata: { namespace: istio-system, name: default }, spec: { mtls: { mode: STRICT } } }] }
    rules:
      items:
        - { metadata: { name: api }, spec: { host: api.shop.svc.cluster.local, trafficPolicy: { tls: { mode: DISABLE } } } }
        - { metadata: { name: bank }, spec: { host: bank.example.com, trafficPolicy: { tls: { mode: DISABLE } } } }
    ends: { found: true, value: 900.0 }
    before: {}
    stays: {}
    open: { uid: u1 }
    opened: { spec: { mtls: { mode: PERMISSIVE } } }
cases:
  - name: diagnose names only rules for the namespace's own Services
    mode: diagnose
    expect: { outcome: done, ran: [], message: "plain text: api. It would" }
  - name: the rule is corrected, and the policy of a window is deleted when time is over
    params: { namespace: shop, relaxFor: 30m }
    responders:
      - { at: conflicts, by: hanako, approve: true }
      - { at: conflicts, by: taro, approve: true }
      - { at: relax/window, by: hanako, approve: true }
      - { at: relax/window, by: taro, approve: true }
      - { at: relax/work, silent: true }
    expect: { outcome: done, ran: [conflicts.0/mutual, relax/open], finally: [relax/remove] }
  - name: an abort sets the namespace's own policy and the rule back
    params: { namespace: shop, relaxFor: 30m }
    answers: { policies: { items: [{ metadata: { namespace: shop, name: own }, spec: { mtls: { mode: STRICT } } }] } }
    responders:
      - { at: conflicts, by: hanako, approve: true }
      - { at: conflicts, by: taro, approve: true }
      - { at: relax/window, by: hanako, approve: true }
      - { at: relax/window, by: taro, approve: true }
      - { at: relax/work, by: taro, choose: abort, reason: no help }
    expect: { outcome: aborted, undone: [conflicts.0/mutual], inputs: { relax/close: { name: own, patch: { spec: { mtls: { mode: STRICT } } } } } }
  - name: in Linkerd it finds an issuer that ends
    answers: { policies: { error: not-found }, rules: { error: not-found }, ends: { found: true, value: 3.5 } }
    expect: { outcome: handed-over, ran: [], message: 3 hours left }
  - name: without STRICT plain text is no conflict
    answers: { policies: {} }
    expect: { outcome: no-action, ran: [] }
  - name: someone corrects the rule before approval
    answers:
      mtls-strict/latest/rules: [{ items: [{ metadata: { name: api }, spec: { host: api, trafficPolicy: { tls: { mode: DISABLE } } } }] }, {}]
    responders: [{ at: conflicts, by: hanako, approve: true }, { at: conflicts, by: taro, approve: true }]
    expect: { outcome: no-action, ran: [], message: meanwhile }
  - name: a certificate of the mesh that ends is diagnosed
    alert: { name: CertManagerCertExpirySoon, labels: { cluster: prod-a, namespace: linkerd } }
    expect: { starts: { start: diagnose } }
  - name: a rule that a controller would revert is handed over
    params: { namespace: shop }
    answers: { control: { reverts: true, where: { en: "The manifest is in platform.git." } } }
    responders: []
    expect: { outcome: handed-over, message: platform.git, ran: [] }
  - name: a policy that a controller would make strict again is not relaxed
    params: { namespace: shop, relaxFor: 30m }
    answers:
      policies: { items: [{ metadata: { namespace: shop, name: own }, spec: { mtls: { mode: STRICT } } }] }
      policyStays/control: { reverts: true, where: { en: "The manifest is in platform.git." } }
    expect: { outcome: handed-over, message: PeerAuthentication/own, ran: [] }
  - name: a corrected rule after which the harm is gone is verified
    responders: [{ at: conflicts, by: hanako, approve: true }, { at: conflicts, by: taro, approve: true }]
    expect: { outcome: done, verified: true, message: from 40 % to 0 % }
  - name: a corrected rule after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    responders: [{ at: conflicts, by: hanako, approve: true }, { at: conflicts, by: taro, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a corrected rule is not verified by a diagnosis that cannot see the harm
    answers: { kubernetes.recovery: { gone: true, by: diagnosis } }
    responders: [{ at: conflicts, by: hanako, approve: true }, { at: conflicts, by: taro, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }
