# The least that runs: one worker and one starter, for a first try.
#   tasuki setup --values small.yaml    # makes the keys, and prints the commands that create their Secrets
#   helm install tasuki deploy/chart/tasuki --values small.yaml
image:
  repository: registry.example.com/ops/tasuki

config:
  temporal: { address: "temporal.example.com:7233" }
  clusters:
    here:
      in-cluster: true
      environment: development
      owner: "@team"
      change: { token-file: /run/secrets/changes/token }
  people:
    members:
      aiko:
        tokens:                         # printf %s "$TOKEN" | sha256sum
          - { hash: "sha256:0000000000000000000000000000000000000000000000000000000000000000", expires: 2027-03-31 }
      ben: {}
    groups: { "@team": [aiko, ben] }
  policy:
    may: [{ verbs: [execute, command], who: ["@team"] }]
  keys:
    signing: { id: starter-1, key: "file:/run/secrets/tasuki-signing/starter.key" }
    verifying:
      - { id: starter-1, public: "MCowBQYDK2VwAyEAStarterKeyThatTasukiSetupReplacesAAAAAAAAAA=" }
    history:
      current: history-1
      known: [{ id: history-1, key: "file:/run/secrets/tasuki-history/history.key" }]
      required-from: "1970-01-01T00:00:00Z"
  journal:                              # on a volume that the chart creates
    signing: { id: journal-1, key: "file:/run/secrets/tasuki-journal/journal.key" }
    verifying:
      - { id: journal-1, public: "MCowBQYDK2VwAyEAJournalKeyThatTasukiSetupReplacesAAAAAAAAAA=" }

payloads: { accessMode: ReadWriteOnce, size: 1Gi }   # enough while all pods are on one node

pods:
  secrets: [tasuki-history, tasuki-journal]

starter:
  secrets: [tasuki-signing]
