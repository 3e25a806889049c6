# The sync of a bad release waits for healthy pods before its PostSync hook, and so blocks the fix.
layouts:
  argocd: [overlays, smoke-test, argocd-overlays]
steps:
  - open: serving
    replace:
      apps/shop/base/api.yaml: ["progressDeadlineSeconds: 20", "progressDeadlineSeconds: 3600"]
      apps/shop/overlays/prod/kustomization.yaml: ["  - ../../base\n", "  - ../../base\n  - smoke-test.yaml\n"]
  - commit: Release api 1.5.0
    faulty: true
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.5.0] }
  - sync: { image: 1.5.0 }
    hangs: true
  - alert: crashes
  - request: [api:1.5.0, argocd.terminate]
  - approve: 1
  - fixed: { apps/shop/overlays/prod/kustomization.yaml: ["-    newTag: 1.5.0", "+    newTag: 1.4.1"] }
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
