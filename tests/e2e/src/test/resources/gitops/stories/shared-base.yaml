# The limit is too low in a base that staging shares. A third user of it appears during the approval.
layouts:
  argocd: [overlays, argocd-overlays]
  flux: [overlays, flux-overlays]
steps:
  - open: failing
    replace: { apps/shop/base/api.yaml: [96Mi, 28Mi] }
  - alert: crashes
  - request: [28Mi, <name>-staging]
    without: [<name>-billing, <name>-canary]
  - install: <tool>-canary
  - asks-again: [<name>-staging, <name>-canary]
  - approve: 2
  - fixed:
      apps/shop/base/api.yaml:
        - "-              memory: 28Mi # The cache is filled at the start."
        - "+              memory: *Mi # The cache is filled at the start."
    changes: [Deployment/api /spec/template/spec/containers/0/resources/limits/memory]
    elsewhere: [Deployment/api /spec/template/spec/containers/0/resources/limits/memory]
  - commit: Release api 1.7.0
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
