runbooks: [runbooks]
shipped: []
people:
  members: { aiko: {}, ben: {} }
  groups: { "@sre-oncall": [aiko, ben] }
policy:
  gates: [{ approvers: ["@sre-oncall"], number: 1 }]
  standing: [{ runbooks: [tidy], targets: [prod-a, prod-b] }]
clusters:
  prod-a: { owner: "@sre-oncall" }
  prod-b: { owner: "@sre-oncall" }
  lab: { owner: "@sre-oncall" }
runners:
  web:
    ssh: { hosts: [app-1], known-hosts: known_hosts }
    identities: { app: { user: app, key: "env:APP_KEY" } }
    runbooks: [tidy]
    targets: [prod-a, prod-b, lab]
journal: { folder: journal }
keys:
  history: { current: h1, known: [{ id: h1, key: "env:HISTORY" }], required-from: "2026-01-01T00:00:00Z" }
