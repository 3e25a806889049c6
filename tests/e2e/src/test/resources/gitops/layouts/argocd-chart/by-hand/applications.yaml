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
  source:
    repoURL: <deploy>
    path: charts/shop
    targetRevision: main
    helm:
      valueFiles: [values-prod.yaml]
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
  source:
    repoURL: <deploy>
    path: charts/shop
    targetRevision: main
    helm:
      valueFiles: [values-staging.yaml]
  syncPolicy:
    automated: { prune: true, selfHeal: true }
