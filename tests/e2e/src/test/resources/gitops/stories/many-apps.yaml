# One commit releases three applications and the frontend. Only the tag of the api is bad.
layouts:
  argocd: [overlays, argocd-overlays]
  flux: [overlays, flux-overlays]
steps:
  - open: serving
  - commit: Update all images
    faulty: true
    replace:
      apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.9.9, 2.0.0, 2.1.0]
      apps/billing/kustomization.yaml: [1.4.1, 1.9.9]
      apps/search/kustomization.yaml: [0.8.0, 0.9.0]
  - sync: { image: 1.9.9, frontend: 2.1.0 }
  - alert: stuck
  - request: [api:1.9.9, api:1.4.1]
    without: [<name>-billing, <name>-search, <name>-staging]
  - approve: 1
  - fixed: { apps/shop/overlays/prod/kustomization.yaml: ["-    newTag: 1.9.9", "+    newTag: 1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
