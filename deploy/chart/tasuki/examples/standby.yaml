# The standby in a second region: see docs/operate/standby.md. Install it on top of the values of the active side.
#   helm install tasuki deploy/chart/tasuki --values production.yaml --values standby.yaml
# The active side needs these sections too, with the two regions exchanged and the same witness.
config:
  temporal: { address: "temporal.osaka.example.com:7233", namespace: tasuki }
  evidence:
    s3: { bucket: acme-tasuki-osaka, region: ap-northeast-3 }
  journal:
    s3: { bucket: acme-audit-osaka, prefix: osaka, region: ap-northeast-3, retain-days: 400 }
    signing: { id: journal-osaka, key: "file:/run/secrets/tasuki-journal/journal-osaka.key" }
    verifying:
      - { id: journal-tokyo, public: "MCowBQYDK2VwAyEAPOLiVPeYN0lhVCMX65mGpt+GCYUkfP8PFc4bJfxHFyM=" }
      - { id: journal-osaka, public: "MCowBQYDK2VwAyEA1ONxLxZx8TrbXaGHo1t/8T4Yw1i2/ruIV1gGpuNOBmE=" }
  failover:
    cluster: osaka
    witness:
      s3: { bucket: acme-tasuki-witness, region: ap-southeast-1 }
    other-journal:
      s3: { bucket: acme-audit-osaka, prefix: tokyo, region: ap-northeast-3 }

payloads: { volume: false }

pods:
  secrets: [tasuki-history, tasuki-journal]
