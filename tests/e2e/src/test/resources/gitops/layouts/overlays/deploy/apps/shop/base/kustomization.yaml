resources:
  - program.yaml
  - frontend.yaml
  - api.yaml
  - store.yaml
