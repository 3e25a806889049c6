apiVersion: v1
kind: ConfigMap
metadata:
  name: api-settings
data:
  STORE_PORT: "<port>"
  PAGE_SIZE: "20"
---
apiVersion: v1
kind: Service
metadata:
  name: api
spec:
  selector:
    <selector>
  ports:
    - { name: http, port: 8080, targetPort: 8080 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: <replicas>
  progressDeadlineSeconds: <deadline>
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
        part-of: shop
      annotations:
        checksum/settings: "<checksum>"
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      volumes:
        - name: program
          configMap:
            name: program
      containers:
        - name: api
          image: 127.0.0.1:5000/app:<image>
          command: [sh, /app/main, api, "8080"]
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet: { path: /healthz, port: 8080 }
            periodSeconds: 4
            timeoutSeconds: 15
          volumeMounts:
            - { name: program, mountPath: /app }
          envFrom:
            - configMapRef: { name: api-settings }
          env:
            - { name: STORE_HOST, value: store }
          resources:
            requests:
              cpu: 10m
              memory: 8Mi
            limits:
              memory: <limit> # The cache is filled at the start.
