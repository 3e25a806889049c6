runbook: kubernetes-secret-rotate
story:
  en: On real nodes (this needs root), a session key has leaked. Two of three Deployments use it.
  ja: 本物のノード（root 権限が必要）で、セッション鍵が漏えいしました。3 つの Deployment のうち 2 つがこの鍵を使っています。
containers: true
configuration: { clusters: { prod-a: { may-change: [secrets] } } }
watch:
  apps: /apis/apps/v1/namespaces/keys-$ROUND/deployments
  pods: /api/v1/namespaces/keys-$ROUND/pods
  secret: /api/v1/namespaces/keys-$ROUND/secrets/session
arrange:
  - apply: { apiVersion: v1, kind: Secret, metadata: { namespace: keys-$ROUND, name: session }, stringData: { KEY: known-to-everybody } }
  - apply:                                # the generated roles leave Secrets out
      { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { namespace: keys-$ROUND, name: rotation },
        rules: [{ apiGroups: [""], resources: [secrets], resourceNames: [session], verbs: [get, patch] }] }
  - apply:
      { apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { namespace: keys-$ROUND, name: rotation },
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: rotation }, subjects: [{ kind: Group, name: "system:authenticated" }] }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: keys-$ROUND, name: api }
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
      metadata: { namespace: keys-$ROUND, name: web }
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
      metadata: { namespace: keys-$ROUND, name: blog }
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
params: { namespace: keys-$ROUND, secret: session, generate: KEY, steady: 5s }
finding: ["restart: Deployment/api, Deployment/web."]
kill-at: patch secrets
repeats: [patch deployments]
recovered:
  - vars.secret.data.KEY != vars.key
  - vars.pods.items.filter(p, p.metadata.uid in vars.old).map(p, p.metadata.labels.app) == ["blog"]
  - vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
