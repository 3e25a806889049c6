test: network-policy-restore
given:
  params: { namespace: shop, steady: 5s }
  answers:
    kubernetes.pod-path: { pod: web-1, addresses: ["api:8080"], testable: true }
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    control: {}
    all:
      items:
        - { metadata: { name: api, uid: u1, creationTimestamp: "2025-06-01T00:00:00Z" }, spec: { podSelector: {}, egress: [{}], policyTypes: [Egress] } }
        - { metadata: { name: deny-all, uid: u2, creationTimestamp: "2026-01-05T08:30:00Z", labels: { team: a } },
            spec: { podSelector: {}, policyTypes: [Ingress] } }
        - { metadata: { name: held, creationTimestamp: "2026-01-05T08:50:00Z" },
            spec: { podSelector: { matchLabels: { tasuki.dev/quarantine: a } } } }
    before: {}
    put: { uid: u3, resourceVersion: "7" }
    stays: {}
cases:
  - name: diagnose names the newest policy that is no quarantine
    mode: diagnose
    expect: { outcome: done, ran: [], message: "deny-all was last written at 2026-01-05T08:30:00Z. To change it, give its name" }
  - name: leaving out the saved spec deletes nothing
    params: { policy: deny-all }
    expect: { outcome: refused, ran: [], asked: [], message: "policy=deny-all, and with its spec as \"saved\" or with delete=true" }
  - name: a policy to delete has to be named
    params: { delete: true }
    expect: { outcome: refused, ran: [], message: 'Set "policy"' }
  - name: the new policy is deleted
    params: { policy: deny-all, delete: true }
    responders: [{ at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true }]
    expect: { outcome: done, ran: [remove], inputs: { remove: { name: deny-all, uid: u2 } } }
  - name: an undo makes the deleted policy again
    params: { policy: deny-all, delete: true }
    answers: { stays: { error: denied } }
    responders: [{ at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true }, { at: stays, by: taro, choose: undo, reason: it was meant }]
    expect: { inputs: { remove/undo/recreate: { manifest: { metadata: { labels: { team: a } }, spec: { policyTypes: [Ingress] } } } } }
  - name: an edited policy loses the rules that were not saved, and is held if someone changes it back
    params: { policy: api, saved: '{"podSelector": {}, "ingress": [{"ports": [{"port": 8080}]}]}' }
    answers: { stays: { items: [{ metadata: { resourceVersion: "8" } }] } }
    responders: [{ at: put, by: hanako, approve: true }, { at: put, by: taro, approve: true }, { at: stays, by: taro, choose: undo, reason: an operator owns it }]
    expect:
      inputs:
        put: { manifest: { spec: { policyTypes: [Ingress], egress: [] } } }
        put/undo/setBack: { manifest: { spec: { policyTypes: [Egress], ingress: [] } } }
  - name: an undo deletes a policy that was missing
    params: { policy: web, saved: '{"podSelector": {}, "ingress": [{"ports": [{"port": 8080}]}]}' }
    answers: { stays: { error: denied } }
    responders: [{ at: put, by: hanako, approve: true }, { at: put, by: taro, approve: true }, { at: stays, by: taro, choose: undo, reason: no help }]
    expect: { inputs: { put/undo/takeOut: { name: web, uid: u3 } } }
  - name: the policy goes before approval
    params: { policy: deny-all, delete: true }
    answers:
      network-policy-differs/latest/all: [{ items: [{ metadata: { name: deny-all, creationTimestamp: "2026-01-05T08:30:00Z" } }] }, {}]
    responders: [{ at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true }]
    expect: { outcome: no-action, ran: [] }
  - name: an old policy that was edited is suspected, with its editor
    mode: diagnose
    answers:
      all:
        items:
          - { metadata: { name: api, creationTimestamp: "2025-06-01T00:00:00Z", lastEdit: { time: "2026-01-05T08:40:00Z", manager: kubectl-edit } } }
          - { metadata: { name: deny-all, creationTimestamp: "2026-01-05T08:30:00Z" } }
    expect: { outcome: done, ran: [], message: "api was last written at 2026-01-05T08:40:00Z by kubectl-edit" }
  - name: old policies are not suspected
    params: { recent: 5m }
    expect: { outcome: no-action, ran: [], message: "It has api, deny-all, held." }
  - name: a quarantine is not lifted
    params: { policy: held }
    expect: { outcome: refused, ran: [] }
  - name: a port is not opened to the internet
    params: { policy: api, saved: '{"podSelector": {}, "ingress": [{"from": [{"ipBlock": {"cidr": "0.0.0.0/0"}}], "ports": [{"port": 22}]}]}' }
    expect: { outcome: refused, ran: [], message: the whole internet }
  - name: a policy of Argo CD is left to Git
    params: { policy: api }
    answers: { all: { items: [{ metadata: { name: api, creationTimestamp: "2025-06-01T00:00:00Z" } }] },
               control: { reverts: true, where: { en: "The manifest is in shop.git." } } }
    expect: { outcome: handed-over, message: shop.git, ran: [] }
  - name: a deletion after which the harm is gone is verified
    params: { policy: deny-all, delete: true }
    responders: [{ at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true }]
    expect: { outcome: done, verified: true, message: from 40 % to 0 % }
  - name: a deletion after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    params: { policy: deny-all, delete: true }
    responders: [{ at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a deletion is not verified by a diagnosis that cannot see the harm
    answers: { kubernetes.recovery: { gone: true, by: diagnosis } }
    params: { policy: deny-all, delete: true }
    responders: [{ at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }
  - name: the policy that blocks is named, and not the newest
    mode: diagnose
    params: { from: Deployment/web, to: "api:8080" }
    answers: { trace: { policy: api, policyNamespace: shop, cause: { en: It blocks. } } }
    expect: { outcome: handed-over, message: policy=api, ran: [] }
  - name: a new policy that allows the connection is not suspected
    params: { from: Deployment/web, to: "api:8080" }
    expect: { outcome: handed-over, states: { untraced: done }, ran: [] }
  - name: one end is not enough
    params: { from: Deployment/web }
    expect: { outcome: refused, ran: [] }
  - name: a connection that fails before and works after verifies the change
    params: { policy: deny-all, delete: true, from: Deployment/web, to: "api:8080" }
    answers: { earlier/connect: { closed: ["api:8080"] }, later/connect: { open: ["api:8080"] } }
    responders: [{ at: earlier/connect, by: hanako, approve: true }, { at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true },
      { at: later/connect, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, states: { reconnected: done } }
  - name: a connection that still fails is handed over
    params: { policy: deny-all, delete: true, from: Deployment/web, to: "api:8080" }
    answers: { kubernetes.connect: { closed: ["api:8080"] } }
    responders: [{ at: earlier/connect, by: hanako, approve: true }, { at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true },
      { at: later/connect, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: still cannot connect }
  - name: a connection that worked before proves nothing
    params: { policy: deny-all, delete: true, from: Deployment/web, to: "api:8080" }
    answers: { kubernetes.connect: { open: ["api:8080"] }, kubernetes.recovery: { by: diagnosis } }
    responders: [{ at: earlier/connect, by: hanako, approve: true }, { at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true },
      { at: later/connect, by: hanako, approve: true }]
    expect: { outcome: done, verified: false }
  - name: no container is added if its approval is denied or never given
    params: { policy: deny-all, delete: true, from: Deployment/web, to: "api:8080" }
    responders: [{ at: earlier/connect, by: hanako, approve: false, reason: Not in this pod. }, { at: remove, by: hanako, approve: true },
      { at: remove, by: taro, approve: true }, { at: later/connect, silent: true }]
    expect: { outcome: done, ran: [remove] }
  - name: a test that is denied does not stop the fix
    params: { policy: deny-all, delete: true, from: Deployment/web, to: "api:8080" }
    answers: { kubernetes.connect: { error: denied } }
    responders: [{ at: earlier/connect, by: hanako, approve: true }, { at: remove, by: hanako, approve: true }, { at: remove, by: taro, approve: true },
      { at: later/connect, by: hanako, approve: true }]
    expect: { outcome: done, states: { restored: done } }
