# A merged branch has a wrong port, and then a harmless commit.
layouts:
  argocd: [chart, argocd-app-of-apps]
  flux: [chart, flux-chart]
steps:
  - open: serving
  - commit: Use the new port of the store
    branch: port
    replace: { charts/shop/values-prod.yaml: ["7000", "7001"] }
  - commit: Document the port
    branch: port
    write: { charts/shop/README.md: The store listens on storePort. }
  - merge: Move to the new port
    from: port
    faulty: true
  - sync: { port: "7001" }
  - alert: errors
  - request: ["7001"]
    without: [Document the port]
  - approve: 1
  - fixed: { charts/shop/values-prod.yaml: ["-  storePort: 7001", "+  storePort: 7000"] }
    changes: [ConfigMap/api-settings /data/STORE_PORT, Deployment/api /spec/template/metadata/annotations/checksum/settings]
  - commit: Release api 1.7.0
    replace: { charts/shop/values-prod.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
