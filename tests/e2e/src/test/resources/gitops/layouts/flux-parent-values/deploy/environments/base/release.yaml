apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: <name>
  namespace: flux-system
spec:
  interval: 1h
  releaseName: shop
  targetNamespace: <name>
  storageNamespace: <name>
  driftDetection: { mode: enabled }
  upgrade: { timeout: 90s }
  chart:
    spec:
      chart: charts/shop
      reconcileStrategy: Revision
      sourceRef: { kind: GitRepository, name: <name> }
