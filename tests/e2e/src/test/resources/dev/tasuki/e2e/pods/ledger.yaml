apiVersion: v1
kind: PersistentVolume
metadata: { name: ledger }
spec:
  capacity: { storage: 1Mi }
  accessModes: [ReadWriteOnce]
  local: { path: /var/lib/ledger }
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{ key: ledger, operator: Exists }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ledger }
spec: { volumeName: ledger, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: admin } }
