# The same as urgent-chart, where a parent moves a pinned tag.
layouts:
  argocd: [chart, argocd-pinned]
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
  - urgent: errors
  - commit: Say who is on call
    write: { charts/shop/README.md: Ask in the channel. }
  - stays-paused: { image: 1.4.1 }
  - commit: Build api 1.7.0
    tag: v1.7.0
    replace: { charts/shop/values-prod.yaml: [1.6.0, 1.7.0] }
  - commit: Release v1.7.0 to production
    replace: { environments/prod/shop.yaml: [v1.6.0, v1.7.0] }
  - resumes: { image: 1.7.0 }
