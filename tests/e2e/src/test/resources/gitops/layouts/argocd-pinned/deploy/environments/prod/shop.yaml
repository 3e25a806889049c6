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
    targetRevision: v1.4.1
    helm:
      valueFiles: [values-prod.yaml]
  syncPolicy:
    automated: { prune: true, selfHeal: true }
