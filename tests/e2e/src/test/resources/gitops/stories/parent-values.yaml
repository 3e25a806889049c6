# A parent Kustomization patches the values of a HelmRelease.
layouts:
  flux: [chart, flux-parent-values]
steps:
  - open: serving
  - commit: Release api 1.6.0
    faulty: true
    replace: { environments/prod/values.yaml: [1.4.1, 1.6.0], environments/staging/values.yaml: [1.4.1, 1.6.0] }
  - sync: { image: 1.6.0 }
  - alert: errors
  - request: [api:1.6.0, api:1.4.1]
  - approve: 1
  - fixed: { environments/prod/values.yaml: ["-        tag: 1.6.0", "+        tag: 1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { environments/prod/values.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
