# The same as image-updater, where a parent deploys the settings, so the fix excludes the bad tag.
layouts:
  argocd: [chart, argocd-app-of-apps, argocd-updater-in-git]
steps:
  - open: serving
  - commit: "build: automatic update of <name>"
    by: argocd-image-updater
    faulty: true
    replace: { charts/shop/.argocd-source-<name>.yaml: [1.4.1, 1.6.0] }
  - sync: { image: 1.6.0 }
  - alert: errors
  - request: [api:1.6.0, ignore-tags]
  - approve: 1
  - fixed:
      charts/shop/.argocd-source-<name>.yaml: ["-    value: 1.6.0", "+    value: 1.4.1"]
      environments/prod/shop.yaml: ["+    argocd-image-updater.argoproj.io/api.ignore-tags: 1.6.0"]
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { charts/shop/.argocd-source-<name>.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
