apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: <name>
  namespace: flux-system
spec:
  interval: 1h
  url: <deploy>
  ref:
    branch: <branch>
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: <name>-main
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
  name: <name>
  namespace: flux-system
spec:
  interval: 1h
  prune: true
  path: ./apps/shop/overlays/prod
  sourceRef: { kind: GitRepository, name: <name> }
  targetNamespace: <name>
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: <name>-staging
  namespace: flux-system
spec:
  interval: 1h
  prune: true
  path: ./apps/shop/overlays/staging
  sourceRef: { kind: GitRepository, name: <name>-main }
  targetNamespace: <name>-others
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: <name>-billing
  namespace: flux-system
spec:
  interval: 1h
  prune: true
  path: ./apps/billing
  sourceRef: { kind: GitRepository, name: <name> }
  targetNamespace: <name>-others
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: <name>-search
  namespace: flux-system
spec:
  interval: 1h
  prune: true
  path: ./apps/search
  sourceRef: { kind: GitRepository, name: <name> }
  targetNamespace: <name>-others
