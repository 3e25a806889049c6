apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>-canary
  namespace: argocd
spec:
  project: default
  destination:
    server: <server>
    namespace: <name>-canary
  source:
    repoURL: <deploy>
    path: apps/shop/overlays/staging
    targetRevision: main
