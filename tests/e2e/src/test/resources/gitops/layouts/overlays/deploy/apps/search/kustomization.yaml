resources: [deployment.yaml]
images:
  - name: 127.0.0.1:5000/search
    newTag: 0.8.0
