# A parent chart reads the tag from a file, and passes it to its child.
layouts:
  argocd: [chart, argocd-parent-chart]
steps:
  - open: serving
  - commit: Release api 1.6.0
    branch: release
    replace: { charts/applications/tags/prod/api: [1.4.1, 1.6.0], charts/applications/tags/staging/api: [1.4.1, 1.6.0] }
  - merge: Release the api everywhere
    from: release
    faulty: true
  - sync: { image: 1.6.0 }
  - alert: errors
  - request: [api:1.6.0, api:1.4.1]
  - approve: 1
  - fixed: { charts/applications/tags/prod/api: ["-tag: 1.6.0", "+tag: 1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { charts/applications/tags/prod/api: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
