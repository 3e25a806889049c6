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
    - { repoURL: "<values>", path: mailer, targetRevision: main }
    - { repoURL: "<deploy>", path: shop, targetRevision: main }
  syncPolicy:
    automated: { prune: true, selfHeal: true }
