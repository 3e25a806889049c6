# One sync brings a harmless commit of the chart, and a wrong port from the repository of the values.
layouts:
  argocd: [chart, argocd-values-repository]
steps:
  - open: serving
  - commit: Use the new port of the store
    in: values
    faulty: true
    replace: { prod/shop.yaml: ["7000", "7001"] }
  - commit: Label the api with its team
    replace:
      charts/shop/templates/api.yaml: ["part-of: shop\n", "part-of: shop\n        team: checkout\n"]
  - sync: { port: "7001" }
  - alert: errors
  - request: ["7001"]
    without: [Label the api, <name>-staging]
  - approve: 1
  - fixed: { prod/shop.yaml: ["-  storePort: 7001", "+  storePort: 7000"] }
    in: values
    changes: [ConfigMap/api-settings /data/STORE_PORT, Deployment/api /spec/template/metadata/annotations/checksum/settings]
  - commit: Release api 1.7.0
    in: values
    replace: { prod/shop.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
