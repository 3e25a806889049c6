runbook: kubernetes-secret-rotate
watch:
  apps: /apis/apps/v1/namespaces/synced-$ROUND/deployments
  pods: /api/v1/namespaces/synced-$ROUND/pods
  secret: /api/v1/namespaces/synced-$ROUND/secrets/session
arrange:
  - apply:
      { apiVersion: external-secrets.io/v1, kind: SecretStore, metadata: { namespace: synced-$ROUND, name: vault },
        spec: { provider: { fake: { data: [{ key: session, value: known-to-everybody }] } } } }
  - apply:
      { apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: { namespace: synced-$ROUND, name: keys },
        spec: { secretStoreRef: { name: vault }, target: { name: session }, data: [{ secretKey: KEY, remoteRef: { key: session } }] } }
  - apply:                                # the generated roles leave Secrets out
      { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { namespace: synced-$ROUND, name: rotation },
        rules: [{ apiGroups: [""], resources: [secrets], resourceNames: [session], verbs: [get] }] }
  - apply:
      { apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { namespace: synced-$ROUND, name: rotation },
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: rotation }, subjects: [{ kind: Group, name: "system:authenticated" }] }
  - await: size(vars.secret) > 0
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: synced-$ROUND, name: api }
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "127.0.0.1:5000/app:v1", envFrom: [{ secretRef: { name: session } }] }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: synced-$ROUND, name: web }
      spec:
        replicas: 1
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "127.0.0.1:5000/app:v1", volumeMounts: [{ name: key, mountPath: /key }] }
            volumes: [{ name: key, secret: { secretName: session } }]
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: synced-$ROUND, name: blog }
      spec:
        replicas: 1
        selector: { matchLabels: { app: blog } }
        template:
          metadata: { labels: { app: blog } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "127.0.0.1:5000/app:v1" }
  - await: vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
  - set: { old: "vars.pods.items.map(p, p.metadata.uid)", key: vars.secret.data.KEY }
  - patch: /apis/external-secrets.io/v1/namespaces/synced-$ROUND/secretstores/vault
    with: { spec: { provider: { fake: { data: [{ key: session, value: known-to-nobody }] } } } }
params: { namespace: synced-$ROUND, secret: session, steady: 5s }
finding: [External Secrets writes session]
kill-at: patch externalsecrets
repeats: [patch deployments]
recovered:
  - vars.secret.data.KEY != vars.key
  - vars.pods.items.filter(p, p.metadata.uid in vars.old).map(p, p.metadata.labels.app) == ["blog"]
  - vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
