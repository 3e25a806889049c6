apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
spec:
  replicas: 0
  selector:
    matchLabels: { app: search }
  template:
    metadata:
      labels: { app: search }
    spec:
      containers:
        - name: search
          image: 127.0.0.1:5000/search:0.1.0
