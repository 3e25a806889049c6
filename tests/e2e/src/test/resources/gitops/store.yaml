apiVersion: v1
kind: Service
metadata:
  name: store
spec:
  selector:
    app: store
  ports:
    - { name: http, port: <storePort>, targetPort: 7000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: store
spec:
  replicas: 1
  progressDeadlineSeconds: 600
  selector:
    matchLabels:
      app: store
  template:
    metadata:
      labels:
        app: store
        part-of: shop
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      volumes:
        - name: program
          configMap:
            name: program
      containers:
        - name: store
          image: 127.0.0.1:5000/app:v1
          command: [sh, /app/main, store, "7000"]
          ports:
            - containerPort: 7000
          readinessProbe:
            httpGet: { path: /healthz, port: 7000 }
            periodSeconds: 4
            timeoutSeconds: 15
          volumeMounts:
            - { name: program, mountPath: /app }
