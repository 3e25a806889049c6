# Only in tests: a command in a container runs where kwok runs.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: ClusterExec
metadata:
  name: here
spec:
  execs:
  - local:
      workDir: "FOLDER"
