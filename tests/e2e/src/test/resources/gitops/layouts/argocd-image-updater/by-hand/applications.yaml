apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>
  namespace: argocd
  annotations:
    argocd-image-updater.argoproj.io/image-list: api=127.0.0.1:5000/api
    argocd-image-updater.argoproj.io/api.helm.image-tag: api.image.tag
    argocd-image-updater.argoproj.io/write-back-method: git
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
