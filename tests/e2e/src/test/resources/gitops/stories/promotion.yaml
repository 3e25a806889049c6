# A merge promotes three commits to the branch of production. One of them adds a wrong probe.
layouts:
  argocd: [overlays, argocd-overlays]
  flux: [overlays, flux-overlays]
branch: release/prod
steps:
  - open: serving
  - commit: Release frontend 2.1.0
    branch: main
    replace: { apps/shop/overlays/prod/kustomization.yaml: [2.0.0, 2.1.0] }
  - commit: Probe the readiness of the api
    branch: main
    replace:
      apps/shop/overlays/prod/api-patch.yaml:
        - "value: 16Mi\n"
        - |
          value: 16Mi
          - op: replace
            path: /spec/template/spec/containers/0/readinessProbe/httpGet/path
            value: /readyz
  - commit: Show larger pages
    branch: main
    replace: { apps/shop/base/api.yaml: ['PAGE_SIZE: "20"', 'PAGE_SIZE: "50"'] }
  - merge: Promote to production
    from: main
    faulty: true
  - sync: { frontend: 2.1.0 }
  - alert: stuck
  - request: [/readyz, /healthz]
    without: [Show larger pages]
  - approve: 1
  - fixed:
      apps/shop/overlays/prod/api-patch.yaml:
        - "-- op: replace"
        - "-  path: /spec/template/spec/containers/0/readinessProbe/httpGet/path"
        - "-  value: /readyz"
    changes: [Deployment/api /spec/template/spec/containers/0/readinessProbe/httpGet/path]
  - commit: Release api 1.7.0
    branch: main
    replace: { apps/shop/overlays/prod/kustomization.yaml: [1.4.1, 1.7.0] }
  - merge: Promote the api
    from: main
  - arrives: { image: 1.7.0, frontend: 2.1.0 }
