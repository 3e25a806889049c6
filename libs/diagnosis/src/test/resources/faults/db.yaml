# What fails in most cases. The images are those of the project's cluster with real kubelets.
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { POOL: "5" } }
---
{ apiVersion: v1, kind: Service, metadata: { name: db }, spec: { selector: { app: db }, ports: [{ port: 5432, targetPort: 5432 }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db, tier: all } }
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      containers:
        - name: db
          image: 127.0.0.1:5000/app:v1
          command:
            - sh
            - -c
            - |
              [ "$POOL" != 0 ] || { echo "FATAL the pool has no connections"; exit 1; }
              mkdir -p /tmp/www && cd /tmp/www && echo ok > index.html && echo /orders:web:first > /tmp/conf
              mkdir -p orders && echo ok > orders/index.html
              exec httpd -f -p 5432 -c /tmp/conf
          envFrom: [{ configMapRef: { name: settings } }]
          ports: [{ containerPort: 5432 }]
          resources: { requests: { cpu: 5m, memory: 8Mi } }
