{{- $api := .Files.Get (printf "tags/%s/api" .Values.environment) | fromYaml }}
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
      values: |
        api:
          image:
            tag: {{ $api.tag | quote }}
  syncPolicy:
    automated: { prune: true, selfHeal: true }
