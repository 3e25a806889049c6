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
      valuesObject:
        api:
          image: { tag: 1.4.1 }
          resources:
            limits: { memory: 28Mi }
  syncPolicy:
    automated: { prune: true, selfHeal: true }
