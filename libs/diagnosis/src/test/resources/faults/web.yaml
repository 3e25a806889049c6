# Calls db every three seconds, and logs what fails.
{ apiVersion: v1, kind: ConfigMap, metadata: { name: web }, data: { DB_PORT: "5432", THEME: light } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: login }, stringData: { password: first } }
---
{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8000 }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web, tier: all } }
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      containers:
        - name: web
          image: 127.0.0.1:5000/app:v1
          command:
            - sh
            - -c
            - |
              while sleep 3; do
                said=$(timeout 4 wget -qO /dev/null "http://web:$LOGIN@$DB_HOST:$DB_PORT/orders/" 2>&1) ||
                  echo "ERROR $DB_HOST:$DB_PORT: ${said:-timed out}" | sed 's/Terminated/timed out/'
              done
          envFrom: [{ configMapRef: { name: web } }]
          env:
            - { name: DB_HOST, value: db }
            - { name: LOGIN, valueFrom: { secretKeyRef: { name: login, key: password } } }
          ports: [{ containerPort: 8000 }]
