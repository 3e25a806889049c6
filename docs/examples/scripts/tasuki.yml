# What the ten examples need. Add these sections to your own tasuki.yml.
runbooks: [.]
shipped: []
people:
  members: { hanako: {}, taro: {}, jiro: {} }
  groups: { "@platform-sre": [hanako, taro, jiro] }
accounts:
  prod: { id: "123456789012", regions: [ap-northeast-1], owner: "@platform-sre" }
clusters:
  prod-a: { account: prod, owner: "@platform-sre" }
evidence: { folder: /var/lib/tasuki/evidence }

runners:
  app-hosts:
    ssh:
      hosts: [app-1.example.com, app-2.example.com, app-3.example.com]
      known-hosts: /etc/tasuki/known_hosts
    identities:
      look: { user: look, key: "file:/run/secrets/look", reads: true }
      app: { user: deploy, key: "file:/run/secrets/deploy", sudo: app }
      root: { user: deploy, key: "file:/run/secrets/deploy", sudo: root }
    runbooks: [logs-prune, workers-resize, certificate-reissue, db-reader-create]
    targets: [prod]
    ungated:
      - sha256:3193b4661e969ec59a92454f1007cb73a5ed532bd131d529f10787f5bdf56b12 # certificate-reissue: valid
      - sha256:be0acafd066411066c2f402abdd91a589760e16717c31e04d6c17ad68478e305 # disk-use.sh
  db-host:
    ssh: { hosts: [db-1.example.com], known-hosts: /etc/tasuki/known_hosts }
    identities:
      deploy: { user: deploy, key: "file:/run/secrets/deploy" }
    secrets: { db-admin: "file:/run/secrets/db-admin" }
    runbooks: [db-reader-create]
    targets: [prod]
  batch-instances:
    ssm: { ec2-tags: { Role: batch } }
    identities:
      app: { run-as: app }
    runbooks: [spool-retry]
    targets: [prod]
  store-console:
    job: { namespace: store, template: deployment/web }
    runbooks: [orders-requeue]
    targets: [prod-a]
  store-pods:
    pod: { workloads: [{ namespace: store, workload: deployment/web }] }
    runbooks: [page-cache-clear]
    targets: [prod-a]
  store-data:
    job:
      namespace: store
      image: registry.example.com/busybox@sha256:0000000000000000000000000000000000000000000000000000000000000000
      volumes: [{ path: /data, claim: data }]
    runbooks: [exports-compress]
    targets: [prod-a]

systems:
  logs:
    kind: http
    url: https://logs.example.com
    account: prod
    targets: [prod]
    requests:
      - { method: POST, path: "/{index}/_count", risk: read }
      - { method: POST, path: "/{index}/_delete_by_query", risk: irreversible, query: [wait_for_completion] }
  git:
    kind: github
    url: https://git.example.com/api/v3
    token: file:/run/secrets/github
    repositories:
      deploy: { project: acme/deploy, paths: [apps/store] }
