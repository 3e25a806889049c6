runbook: network-policy-restore
watch:
  apps: /apis/apps/v1/namespaces/traffic-$ROUND/deployments
  pods: /api/v1/namespaces/traffic-$ROUND/pods
  policies: /apis/networking.k8s.io/v1/namespaces/traffic-$ROUND/networkpolicies
arrange:
  - apply:
      { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { namespace: traffic-$ROUND, name: closed },
        spec: { podSelector: { matchLabels: { app: api } }, policyTypes: [Ingress] } }
  - apply: { apiVersion: v1, kind: Service, metadata: { namespace: traffic-$ROUND, name: api }, spec: { selector: { app: api }, ports: [{ port: 80 }] } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: traffic-$ROUND, name: api }
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "127.0.0.1:5000/app:v1", command: [httpd, -f] }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: traffic-$ROUND, name: web }
      spec:
        replicas: 1
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "127.0.0.1:5000/app:v1" }
  - await: vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
params: { namespace: traffic-$ROUND, policy: closed, delete: true, from: Deployment/web, to: "api:80", steady: 5s }
kill-at: patch pods/ephemeralcontainers
repeats: [patch pods/ephemeralcontainers]
recovered:
  - size(vars.policies.items) == 0
  - sum(vars.pods.items.map(p, size(p.spec.?ephemeralContainers.orValue([])))) == 2
