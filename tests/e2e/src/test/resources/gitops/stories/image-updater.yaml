# Image Updater has committed a bad tag. Its settings are not in the repository, and it does not run.
layouts:
  argocd: [chart, argocd-image-updater]
steps:
  - open: serving
  - commit: "build: automatic update of <name>"
    by: argocd-image-updater
    faulty: true
    replace: { charts/shop/.argocd-source-<name>.yaml: [1.4.1, 1.6.0] }
  - sync: { image: 1.6.0 }
  - alert: errors
  - request: [api:1.6.0, Image Updater]
    without: [<name>-staging]
  - approve: 1
  - fixed: { charts/shop/.argocd-source-<name>.yaml: ["-    value: 1.6.0", "+    value: 1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { charts/shop/.argocd-source-<name>.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
