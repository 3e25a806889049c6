# The chart and the values of production have the same limit, which is too low. Only the second counts.
layouts:
  argocd: [chart, argocd-values-repository]
steps:
  - open: failing
    replace: { charts/shop/values.yaml: [96Mi, 28Mi] }
    values: { replace: { prod/shop.yaml: [96Mi, 28Mi] } }
  - alert: crashes
  - request: [28Mi, prod/shop.yaml]
    without: [<name>-staging]
  - approve: 1
  - fixed:
      prod/shop.yaml: ["-      memory: 28Mi # Measured in May.", "+      memory: *Mi # Measured in May."]
    in: values
    changes: [Deployment/api /spec/template/spec/containers/0/resources/limits/memory]
  - commit: Release api 1.7.0
    in: values
    replace: { prod/shop.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
