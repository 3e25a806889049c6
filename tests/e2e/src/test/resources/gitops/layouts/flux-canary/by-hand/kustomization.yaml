apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: <name>-canary
  namespace: flux-system
spec:
  interval: 1h
  prune: true
  path: ./apps/shop/overlays/staging
  sourceRef: { kind: GitRepository, name: <name> }
  targetNamespace: <name>-canary
  suspend: true
