# It works once the ConfigMap database-is-back exists.
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    argocd.argoproj.io/hook: PreSync
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: migrate
          image: 127.0.0.1:5000/app:v1
          command: [sh, -c, '[ -n "$WORKS" ] || <migration>']
          envFrom:
            - configMapRef: { name: database-is-back, optional: true }
