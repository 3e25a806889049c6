# One sync brings a good release from the first source, and a bad one from the second.
layouts:
  argocd: [argocd-two-sources]
steps:
  - open: serving
  - commit: Release the mailer
    in: values
    replace: { mailer/deployment.yaml: [1.4.1, 1.5.0] }
  - commit: Release the api
    faulty: true
    replace: { shop/api.yaml: [1.4.1, 1.5.0] }
  - sync: { image: 1.5.0 }
  - alert: crashes
  - request: [api:1.5.0, api:1.4.1]
    without: [mailer]
  - approve: 1
  - fixed:
      shop/api.yaml:
        - "-          image: 127.0.0.1:5000/api:1.5.0"
        - "+          image: 127.0.0.1:5000/api:1.4.1"
    changes: [Deployment/api /spec/template/spec/containers/0/image]
  - commit: Release api 1.7.0
    replace: { shop/api.yaml: [1.4.1, 1.7.0] }
  - arrives: { image: 1.7.0 }
