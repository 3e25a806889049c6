resources: [deployment.yaml]
images:
  - name: 127.0.0.1:5000/billing
    newTag: 1.4.1
