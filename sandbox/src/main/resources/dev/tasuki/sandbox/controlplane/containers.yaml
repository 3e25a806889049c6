# Only in tests: a command in a container runs where kwok runs.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: ClusterExec
metadata:
  name: here
spec:
  execs:
  - local:
      workDir: "FOLDER"
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: ClusterPortForward
metadata:
  name: here
spec:
  forwards:
  - ports: [9093]
    target: { address: 127.0.0.1, port: FORWARDED_PORT }
