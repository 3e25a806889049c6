runners:
  job:
    job: { namespace: ops, image: "TOOLS", memory-mib: 32, volumes: [{ path: /ledger, claim: ledger }] }
    identities: { admin: { service-account: admin, approved-reads: true } }
    secrets: { password: "file:script-password" }
    runbooks: [append-job, values-job, previewed-job]
    targets: [prod-a]
  pod:
    pod: { workloads: [{ namespace: ops, workload: deployment/web }] }
    secrets: { password: "file:script-password" }
    runbooks: [append-pod, values-pod, named-pod, planned-pod]
    targets: [prod-a]
  template:
    job: { namespace: ops, template: deployment/web, keep: [configure, proxy], labels: { role: console } }
    runbooks: [append-template]
    targets: [prod-a]
  root:
    job: { namespace: ops, image: "ROOT", memory-mib: 32, volumes: [{ path: /ledger, claim: ledger }] }
    identities: { view: { service-account: view, reads: true } }
    trust-runbook-authors: true
    runbooks: [read-root]
    targets: [prod-a]
  no-image:
    job: { namespace: ops, image: "ABSENT", memory-mib: 32 }
    identities: { admin: { service-account: admin } }
    runbooks: [append-no-image]
    targets: [prod-a]
  no-account:
    job: { namespace: ops, image: "TOOLS", memory-mib: 32 }
    identities: { admin: { service-account: absent } }
    runbooks: [append-no-account]
    targets: [prod-a]
  own-account:
    job: { namespace: ops, image: "TOOLS", memory-mib: 32 }
    identities: { admin: { service-account: worker-changes } }
    runbooks: [append-own-account]
    targets: [prod-a]
  served:
    job: { namespace: ops, image: "TOOLS", memory-mib: 32, labels: { app: web } }
    identities: { admin: { service-account: admin } }
    runbooks: [append-served]
    targets: [prod-a]
