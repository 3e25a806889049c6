test: eks-upgrade
given:
  target: { name: prod-a, kind: cluster, environment: production }
  params: { version: "1.34", addons: [coredns], nodegroups: [workers], soak: 10m }
  answers:
    identity: { account: "111122223333" }
    freeze: { frozen: false }
    health: { events: [] }
    cluster: { cluster: { name: prod-a, version: "1.33", status: ACTIVE } }
    insights: { insights: [] }
    kubelets: { items: [ { name: n1, kubeletMinor: 33 } ] }
    budgets: { items: [] }
    versions: { addons: [ { addonName: coredns, addonVersions: [ { addonVersion: v1.12.1-eksbuild.2, compatibilities: [ { clusterVersion: "1.34", defaultVersion: true } ] } ] } ] }
    silence: { changed: true }
    upgrade: { update: { id: u-1, status: InProgress } }
    upgraded: [ { update: { id: u-1, status: InProgress } }, { update: { id: u-1, status: Successful } } ]
    addonUpdate: { update: { id: u-2 } }
    addonThere: { addon: { addonName: coredns, status: ACTIVE } }
    node-fleet: { holds: true }
    groupUpdate: { update: { id: u-3 } }
    groupThere: { nodegroup: { nodegroupName: workers, status: ACTIVE, version: "1.34" } }
    soak: { items: [ { name: n1, ready: true } ] }
  responders:
    - { at: ready, by: hanako, answer: {} }
    - { at: controlPlane, by: taro, approve: true }
    - { at: controlPlane, by: jiro, approve: true }
    - { at: eachAddon.0/addonUpdate, by: taro, approve: true }
    - { at: eachGroup.0/groupUpdate, by: taro, approve: true }
    - { at: last, by: hanako, answer: { stays: true } }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [] }
  - name: one minor up, and a week to go back
    expect:
      outcome: done
      ran: [silence, upgrade, eachAddon.0/addonUpdate, eachGroup.0/groupUpdate]
      finally: [heard]
  - name: two minors at once are refused
    params: { version: "1.35" }
    responders: []
    expect: { outcome: refused, message: one minor up, ran: [] }
