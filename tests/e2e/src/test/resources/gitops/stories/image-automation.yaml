# The image automation of Flux has committed a bad tag, and would commit it again. Its controllers do not run.
layouts:
  flux: [overlays, image-automation, flux-overlays]
steps:
  - open: serving
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, '1.4.1 # {"$imagepolicy": "flux-system:api:tag"}'] }
  - commit: Update from image update automation
    by: fluxcdbot
    faulty: true
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.5.0] }
  - sync: { image: 1.5.0 }
  - alert: crashes
  - request: [api:1.5.0, clusters/prod/automation.yaml]
  - approve: 1
  - fixed:
      apps/shop/overlays/prod/kustomization.yaml:
        - '-    newTag: 1.5.0 # {"$imagepolicy": "flux-system:api:tag"}'
        - '+    newTag: 1.4.1 # {"$imagepolicy": "flux-system:api:tag"}'
      clusters/prod/automation.yaml: ['-      range: ">=1.0.0"', '+      range: ">=1.0.0*!=1.5.0"']
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
