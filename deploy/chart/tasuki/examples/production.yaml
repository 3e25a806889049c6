# Two starters behind an ingress; runs in one pool, the credentials of production in another. Names are yours to replace.
# "tasuki setup --values FILE" makes the keys of the starter, the histories and the journal.
image:
  repository: registry.example.com/ops/tasuki
  digest: sha256:2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae

config:
  temporal: { address: "temporal.example.com:7233", namespace: tasuki }
  links:
    temporal-ui: https://temporal.example.com
    starter: https://tasuki.example.com
  console: { enabled: true }
  clusters:
    prod-a:
      in-cluster: true
      account: prod
      owner: "@platform-sre"
      pool: production
      change: { token-file: /run/secrets/changes/token }
  accounts:
    prod: { id: "123456789012", owner: "@platform-sre", regions: [ap-northeast-1], pool: production }
  people:
    members:
      aiko: { slack-user: U012AB3CD }
      ben: { slack-user: U012AB3CE }
      chie: { slack-user: U012AB3CF }
    groups: { "@platform-sre": [aiko, ben, chie] }
  policy:
    gates: [{ approvers: ["@owner"], number: 2 }]
    may:
      - { verbs: [execute], who: ["@platform-sre", "alert:main"] }
      - { verbs: [command], who: ["@platform-sre"] }
  keys:
    signing: { id: starter-1, key: "file:/run/secrets/tasuki-signing/starter.key" }
    verifying:
      - { id: starter-1, public: "MCowBQYDK2VwAyEAStarterKeyThatTasukiSetupReplacesAAAAAAAAAA=" }
    reviewing:
      - { id: reviewer-2026-11, public: "MCowBQYDK2VwAyEA/Y9tMMW4UG/VeBpYcSWmIZKC6p5urzHRvtyYUP4Jm0I=" }
    history:
      current: history-1
      known: [{ id: history-1, key: "file:/run/secrets/tasuki-history/history.key" }]
      required-from: "1970-01-01T00:00:00Z"
  journal:                              # on a volume that the chart creates
    signing: { id: journal-1, key: "file:/run/secrets/tasuki-journal/journal.key" }
    verifying:
      - { id: journal-1, public: "MCowBQYDK2VwAyEAJournalKeyThatTasukiSetupReplacesAAAAAAAAAA=" }
  slack:
    channel: C0123ABCD
    team: T0123ABCD
    bot-token: file:/run/secrets/tasuki-slack/bot-token
    signing-secrets: ["file:/run/secrets/tasuki-slack/signing-secret"]
  alerts:
    main: { source: alertmanager, tokens: ["file:/run/secrets/tasuki-alerts/token"], targets: [prod-a], start: execute }

runbooks: { configMap: tasuki-runbooks, bundle: runbooks.bundle.json }

payloads: { storageClass: shared, size: 50Gi }

pods:
  secrets: [tasuki-history, tasuki-journal]
  tolerations: [{ key: dedicated, value: operations, effect: NoSchedule }]

starter:
  replicas: 2
  secrets: [tasuki-signing, tasuki-slack, tasuki-alerts]
  tlsSecret: tasuki-starter-tls
  ingress:
    enabled: true
    className: nginx
    host: tasuki.example.com
    tlsSecret: tasuki-tls
    annotations: { nginx.ingress.kubernetes.io/backend-protocol: HTTPS }

workers:
  - name: runs
    pools: [default]
    replicas: 2
    thisCluster: none
    secrets: [tasuki-slack]
  - name: production
    pools: [production]
    replicas: 2
    thisCluster: change
    secrets: [tasuki-slack]
    serviceAccountAnnotations: { eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/tasuki" }

networkPolicy:
  starterFrom:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress-nginx } }
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
  managementFrom:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
  temporalAt:
    - ipBlock: { cidr: 10.0.0.0/8 }
