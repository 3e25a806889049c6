resources:
  - ../../base
images:
  - name: 127.0.0.1:5000/api
    newTag: 1.4.1
  - name: 127.0.0.1:5000/frontend
    newTag: 2.0.0
patches:
  - path: api-patch.yaml
    target: { kind: Deployment, name: api }
