# The same as urgent-chart, where a parent chart passes the tag.
layouts:
  argocd: [chart, argocd-parent-chart]
steps:
  - open: serving
  - commit: Release api 1.6.0
    faulty: true
    replace: { charts/applications/tags/prod/api: [1.4.1, 1.6.0] }
  - sync: { image: 1.6.0 }
  - urgent: errors
  - commit: Say who is on call
    write: { charts/shop/README.md: Ask in the channel. }
  - stays-paused: { image: 1.4.1 }
  - commit: Release api 1.7.0
    replace: { charts/applications/tags/prod/api: [1.6.0, 1.7.0] }
  - resumes: { image: 1.7.0 }
