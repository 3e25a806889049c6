# The branch needs a review and must be up to date, and another commit lands during the approval.
layouts:
  argocd: [overlays, argocd-overlays]
  flux: [overlays, flux-overlays]
steps:
  - open: serving
  - commit: Tidy the Service of the api
    faulty: true
    replace: { apps/shop/base/api.yaml: ["targetPort: 8080", "targetPort: 80"] }
  - sync: {}
  - protect: { block_on_outdated_branch: true }
  - alert: errors
  - request: [targetPort, <name>-staging]
  - commit: Say who is on call
    write: { docs/on-call.md: Ask in the channel. }
  - review: Looks right.
  - approve: 1
  - fixed:
      apps/shop/base/api.yaml:
        - "-    - { name: http, port: 8080, targetPort: 80 }"
        - "+    - { name: http, port: 8080, targetPort: 8080 }"
    changes: [Service/api /spec/ports/0/targetPort]
    elsewhere: [Service/api /spec/ports/0/targetPort]
  - commit: Release api 1.7.0
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
