apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing
spec:
  replicas: 0
  selector:
    matchLabels: { app: billing }
  template:
    metadata:
      labels: { app: billing }
    spec:
      containers:
        - name: billing
          image: 127.0.0.1:5000/billing:0.1.0
