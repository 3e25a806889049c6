apiVersion: v1
kind: Service
metadata:
  name: frontend
spec:
  selector:
    app: frontend
  ports:
    - { name: http, port: 80, targetPort: 8000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
spec:
  replicas: 1
  progressDeadlineSeconds: 600
  selector:
    matchLabels:
      app: frontend
  template:
    metadata:
      labels:
        app: frontend
        part-of: shop
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      volumes:
        - name: program
          configMap:
            name: program
      containers:
        - name: frontend
          image: 127.0.0.1:5000/app:<frontend>
          command: [sh, /app/main, frontend, "8000"]
          ports:
            - containerPort: 8000
          readinessProbe:
            httpGet: { path: /healthz, port: 8000 }
            periodSeconds: 4
            timeoutSeconds: 15
          volumeMounts:
            - { name: program, mountPath: /app }
          env:
            - { name: API_ADDRESS, value: "api:8080" }
