# A parent moves the tag that the shop is pinned to.
layouts:
  argocd: [chart, argocd-pinned]
  flux: [chart, flux-pinned]
steps:
  - open: serving
    tag: v1.4.1
  - commit: Build api 1.6.0
    tag: v1.6.0
    replace: { charts/shop/values-prod.yaml: [1.4.1, 1.6.0] }
  - commit: Release v1.6.0 to production
    faulty: true
    replace: { environments/prod/shop.yaml: [v1.4.1, v1.6.0] }
  - sync: { image: 1.6.0 }
  - alert: errors
  - request: [api:1.6.0, v1.4.1]
  - approve: 1
  - fixed: { environments/prod/shop.yaml: ["-    *: v1.6.0", "+    *: v1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Build api 1.7.0
    tag: v1.7.0
    replace: { charts/shop/values-prod.yaml: [1.6.0, 1.7.0] }
  - commit: Release v1.7.0 to production
    replace: { environments/prod/shop.yaml: [v1.4.1, v1.7.0] }
  - arrives: { image: 1.7.0 }
