# After a rollback, a commit to the documents leaves auto-sync paused. The good release ends the pause.
layouts:
  argocd: [chart, argocd-chart]
steps:
  - open: serving
  - commit: Release api 1.6.0
    faulty: true
    replace: { charts/shop/values-prod.yaml: [1.4.1, 1.6.0] }
  - sync: { image: 1.6.0 }
  - urgent: errors
  - commit: Say who is on call
    write: { charts/shop/README.md: Ask in the channel. }
  - stays-paused: { image: 1.4.1 }
  - commit: Release api 1.7.0
    replace: { charts/shop/values-prod.yaml: [1.6.0, 1.7.0] }
  - resumes: { image: 1.7.0 }
