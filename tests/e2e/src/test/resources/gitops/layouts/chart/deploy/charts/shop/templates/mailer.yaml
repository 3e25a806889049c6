apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
spec:
  replicas: 0
  selector:
    matchLabels: { app: mailer }
  template:
    metadata:
      labels: { app: mailer }
    spec:
      containers:
        - name: mailer
          image: 127.0.0.1:5000/mailer:1.0.0
          resources:
            {{- toYaml .Values.mailer.resources | nindent 12 }}
