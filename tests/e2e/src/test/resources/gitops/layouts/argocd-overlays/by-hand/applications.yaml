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
    path: apps/shop/overlays/prod
    targetRevision: <branch>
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
    path: apps/shop/overlays/staging
    targetRevision: main
  syncPolicy:
    automated: { prune: true, selfHeal: true }
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>-billing
  namespace: argocd
spec:
  project: default
  destination:
    server: <server>
    namespace: <name>-others
  source:
    repoURL: <deploy>
    path: apps/billing
    targetRevision: <branch>
  syncPolicy:
    automated: { prune: true, selfHeal: true }
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: <name>-search
  namespace: argocd
spec:
  project: default
  destination:
    server: <server>
    namespace: <name>-others
  source:
    repoURL: <deploy>
    path: apps/search
    targetRevision: <branch>
  syncPolicy:
    automated: { prune: true, selfHeal: true }
