runbook: vulnerable-image-contain
story:
  en: Inspector has found a critical vulnerability in the image of the checkout.
  ja: Inspector が、決済サービスのイメージに重大な脆弱性を検出しました。
watch:
  apps: /apis/apps/v1/namespaces/cve-$ROUND/deployments
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: cve-$ROUND, name: checkout }
      spec:
        replicas: 2
        selector: { matchLabels: { app: checkout } }
        template:
          metadata: { labels: { app: checkout } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "registry.example/checkout@sha256:a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1" }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: cve-$ROUND, name: web }
      spec:
        replicas: 1
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "registry.example/web:3" }
  - await: vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
alert:
  source: eventbridge
  name: Inspector2 Finding
  labels: { source: aws.inspector2 }
  detail:
    status: ACTIVE
    severity: CRITICAL
    packageVulnerabilityDetails: { vulnerabilityId: CVE-2021-44228 }
    resources: [{ id: "arn:aws:ecr:ap-northeast-1:123456789012:repository/checkout/sha256:a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1" }]
finding: [CVE-2021-44228, prod-a/cve-$ROUND/Deployment/checkout]
params: { namespace: cve-$ROUND, steady: 5s }
forms:
  remedy: { fixed: "registry.example/checkout@sha256:b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2" }
recovered:
  - vars.apps.items.map(d, d.spec.template.spec.containers[0].image.endsWith("b2")) == [true, false]
undo:
  at: patch deployments
  restores: ["vars.apps.items.map(d, d.spec.template)"]
