api:
  image:
    tag: "1.4.1"
  resources:
    limits:
      memory: 96Mi # Measured in May.

config:
  storePort: 7000
