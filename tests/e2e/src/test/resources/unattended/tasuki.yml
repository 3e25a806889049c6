console: { enabled: true }
api:
  issuers:
    company: { url: "%s", audience: tasuki, by-mail: true }
  clients:
    deployer:
      tokens: [{ hash: "%s", expires: 2999-01-01 }]
      oidc: { issuer: company, claims: { sub: pipeline } }
      runbooks: [aside, look]
      targets: [prod-a]
      modes: [dry-run, execute]
      callback: { url: "%s/tasuki", secrets: ["file:%s"] }
readiness:
  at: "%5$s"
  report-at: "%5$s"
  zone: UTC
  targets: [prod-a, prod]
  samples:
    - { runbook: aside, with: { node: "%6$s" } }
    - { runbook: renamed }
