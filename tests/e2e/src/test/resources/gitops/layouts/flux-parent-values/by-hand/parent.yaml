apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: <name>
  namespace: flux-system
spec:
  interval: 1h
  url: <deploy>
  ref:
    branch: main
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: <name>-parent
  namespace: flux-system
spec:
  interval: 1h
  prune: true
  path: ./environments/prod
  sourceRef: { kind: GitRepository, name: <name> }
