apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: <name>
  namespace: flux-system
spec:
  values:
    api:
      image:
        tag: 1.4.1
