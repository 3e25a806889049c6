# Two releases in a row are bad, so the fix is the tag before both.
layouts:
  argocd: [overlays, argocd-overlays]
  flux: [overlays, flux-overlays]
steps:
  - open: serving
  - commit: Release api 1.5.0
    faulty: true
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.5.0] }
  - sync: { image: 1.5.0 }
  - commit: Release api 1.5.1
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.5.0, 1.5.1] }
  - sync: { image: 1.5.1 }
  - alert: crashes
  - request: [api:1.5.1, api:1.4.1]
  - approve: 1
  - fixed: { apps/shop/overlays/prod/kustomization.yaml: ["-    newTag: 1.5.1", "+    newTag: 1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
