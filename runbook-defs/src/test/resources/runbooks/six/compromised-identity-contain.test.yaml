test: compromised-identity-contain
given:
  target: { name: prod, kind: account, environment: production }
  params: { user: deploy, accessKeyId: AKIAIOSFODNN7EXAMPLE, incident: INC-2026-0142 }
  answers:
    identity: { account: "111122223333" }
    freeze: { frozen: false }
    health: { events: [] }
    user: { user: { userName: deploy, arn: "arn:aws:iam::111122223333:user/deploy" } }
    lastUsed: { userName: deploy }
    policies: { attachedPolicies: [ { policyName: AdministratorAccess } ] }
    trail: { events: [ { eventName: CreateUser, readOnly: "false", resources: [ { resourceName: mallory } ] } ] }
    not-ours: { holds: true }
    key: { changed: true }
    everything: { changed: true }
    console: { loginProfile: { userName: deploy } }
    door: {}
    denied: { evaluationResults: [ { evalActionName: "s3:GetObject", evalDecision: explicitDeny } ] }
    silent: { userName: deploy }
  responders:
    - { at: judge, by: jiro, answer: { dependants: shop-api } }
    - { at: contain, by: taro, approve: true }
    - { at: contain, by: hanako, approve: true }
    - { at: workloads, by: jiro, answer: {} }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [] }
  - name: key, user and console are closed
    expect: { outcome: done, ran: [key, everything, door] }
  - name: a key of somebody else is refused
    answers: { lastUsed: { userName: taro } }
    responders: []
    expect: { outcome: refused, message: belongs to taro, ran: [] }
