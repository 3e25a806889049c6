apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>
  namespace: argocd
spec:
  project: default
  destination:
    server: <server>
    namespace: <name>
  sources:
    - repoURL: <deploy>
      path: charts/shop
      targetRevision: main
      helm:
        valueFiles: [$values/prod/shop.yaml]
    - repoURL: <values>
      targetRevision: main
      ref: values
  syncPolicy:
    automated: { prune: true, selfHeal: true }
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>-staging
  namespace: argocd
spec:
  project: default
  destination:
    server: <server>
    namespace: <name>-others
  sources:
    - repoURL: <deploy>
      path: charts/shop
      targetRevision: main
      helm:
        valueFiles: [$values/staging/shop.yaml]
    - repoURL: <values>
      targetRevision: main
      ref: values
  syncPolicy:
    automated: { prune: true, selfHeal: true }
