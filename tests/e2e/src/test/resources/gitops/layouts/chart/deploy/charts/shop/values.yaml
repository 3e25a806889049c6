api:
  image:
    tag: 1.0.0
  resources:
    limits:
      memory: 96Mi
frontend:
  image:
    tag: 2.0.0
mailer:
  resources:
    limits:
      memory: 28Mi
config:
  storePort: 7000
