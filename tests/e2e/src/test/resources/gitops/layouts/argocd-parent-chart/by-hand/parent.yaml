apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>-parent
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: argocd
  source:
    repoURL: <deploy>
    path: charts/applications
    targetRevision: main
  syncPolicy:
    automated: { prune: true, selfHeal: true }
