# The least that runs: one worker and one starter, for a first try.
#   kubectl create secret generic tasuki-signing --from-file=starter.key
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
  keys:                                 # tasuki keys new --id starter-1 --file starter.key
    signing: { id: starter-1, key: "file:/run/secrets/tasuki-signing/starter.key" }
    verifying:
      - { id: starter-1, public: "MCowBQYDK2VwAyEAYkGpOVsnDGg20G46tP/4CtI3U5vO4CDcnGp9XdXybVA=" }

payloads: { accessMode: ReadWriteOnce, size: 1Gi }   # enough while all pods are on one node

starter:
  secrets: [tasuki-signing]
