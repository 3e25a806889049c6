test: provider-failover
given:
  params:
    { namespace: shop, deployment: pay, configMap: pay, key: PROVIDER, to: beta, steady: 5s,
      toUrl: "https://beta.example.com/health", fromUrl: "https://alpha.example.com/health" }
  answers:
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    kubernetes.workload: { desired: 2, available: 2, done: true }
    ready: { done: true, available: 2 }
    template: { spec: { template: { spec: { containers: [{ envFrom: [{ configMapRef: { name: pay } }] }] } } } }
    before: { data: { PROVIDER: alpha } }
    other: { ok: true }
    present: {}
    provider-still-down/setting: { data: { PROVIDER: alpha } }
    provider-still-down/health: {}
    provider-answers/health: { ok: true }
cases:
  - name: diagnose says which provider is in use
    mode: diagnose
    answers: { template: { spec: { template: { spec: { containers: [{}], volumes: [{ projected: { sources: [{ configMap: { name: pay } }] } }] } } } } }
    expect: { outcome: done, ran: [], message: "pay uses alpha, and beta answers" }
  - name: the key is set before the pods restart
    responders: [{ at: switch, by: hanako, approve: true }]
    expect: { outcome: done, ran: [point, restart], states: { track: done }, inputs: { point: { patch: { data: { PROVIDER: beta } } } }, message: to=alpha }
  - name: an undo sets the key back and restarts the pods again
    answers: { ready: { error: denied } }
    responders: [{ at: switch, by: hanako, approve: true }, { at: healthy/ready, by: taro, choose: undo, reason: beta refuses us }]
    expect: { inputs: { point/undo/pointBack: { patch: { data: { PROVIDER: alpha } } }, point/undo/restartBack: { name: pay } } }
  - name: a key that the Deployment does not read is not changed
    answers:
      template: { spec: { template: { spec: { containers: [{ env: [{ valueFrom: { configMapKeyRef: { name: pay, key: URL } } }] }] } } } }
    expect: { outcome: refused, ran: [], message: does not read it }
  - name: a provider that answers is kept
    answers: { present: { ok: true } }
    expect: { outcome: no-action, ran: [] }
  - name: if both fail the fault may be ours
    answers: { other: { error: no such host, ok: false } }
    expect: { outcome: handed-over, ran: [], message: no such host }
  - name: the provider comes back before approval
    answers: { provider-still-down/health: [{}, { ok: true }] }
    responders: [{ at: switch, by: hanako, approve: true }]
    expect: { outcome: no-action, ran: [], message: answers again }
  - name: the other provider fails before approval
    answers: { provider-answers/health: {} }
    responders: [{ at: switch, by: hanako, approve: true }, { at: switch, by: taro, choose: abort, reason: both are down }]
    expect: { outcome: aborted, ran: [] }
  - name: a switch that is meant to stay is not tracked
    params: { permanent: true }
    responders: [{ at: switch, by: hanako, approve: true }]
    expect: { outcome: done, states: { track: skipped } }
  - name: a switch after which the harm is gone is verified
    responders: [{ at: switch, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, message: from 40 % to 0 % }
  - name: a switch after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    responders: [{ at: switch, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a switch is not verified by a diagnosis that cannot see the harm
    answers: { kubernetes.recovery: { gone: true, by: diagnosis } }
    responders: [{ at: switch, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }
