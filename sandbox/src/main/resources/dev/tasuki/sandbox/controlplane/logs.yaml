# All containers have written one log.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: ClusterLogs
metadata:
  name: one-log
spec:
  logs:
  - logsFile: "FOLDER/container.log"
    previousLogsFile: "FOLDER/container.log"
