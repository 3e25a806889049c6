runbook: pvc-restore-from-backup
story:
  en: The files of the orders service are corrupt, and there is a snapshot of last night.
  ja: 注文サービスのファイルが破損しました。昨夜のスナップショットがあります。
kinds: [{ apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot }]
watch:
  nodes: /api/v1/nodes
  db: /apis/apps/v1/namespaces/restore-$ROUND/deployments/db
  claim: /api/v1/namespaces/restore-$ROUND/persistentvolumeclaims/data
  volume: /api/v1/persistentvolumes/restore-$ROUND
arrange:
  - apply:
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshot
      metadata: { namespace: restore-$ROUND, name: nightly }
      spec: { source: { persistentVolumeClaimName: data } }
      status: { readyToUse: true, creationTime: '${now - duration("8h")}', restoreSize: 10Gi }
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: restore-$ROUND }
      spec:
        { storageClassName: gp3, accessModes: [ReadWriteOnce], capacity: { storage: 10Gi }, persistentVolumeReclaimPolicy: Delete,
          claimRef: { namespace: restore-$ROUND, name: data }, csi: { driver: ebs.csi.aws.com, volumeHandle: vol-0a1b2c3d } }
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { namespace: restore-$ROUND, name: data }
      spec: { storageClassName: gp3, volumeName: restore-$ROUND, accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: restore-$ROUND, name: db }
      spec:
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:                           # bound to a node, so that it does not wait for the new volume
            nodeName: ${vars.nodes.items.filter(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))[0].metadata.name}
            containers: [{ name: db, image: "registry.example/db:16" }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  - await: vars.db.status.readyReplicas == 1
controllers:                              # the CSI driver, which restores the snapshot
  - each: /api/v1/namespaces/restore-$ROUND/persistentvolumeclaims
    when: has(vars.it.spec.dataSource) && vars.it.status.phase == "Pending"
    then:
      - apply:
          apiVersion: v1
          kind: PersistentVolume
          metadata: { name: restored-$ROUND }
          spec:
            storageClassName: gp3
            accessModes: [ReadWriteOnce]
            capacity: { storage: 10Gi }
            csi: { driver: ebs.csi.aws.com, volumeHandle: vol-0e4f5a6b }
            claimRef: { namespace: restore-$ROUND, name: data, uid: "${vars.it.metadata.uid}" }
params: { namespace: restore-$ROUND, claim: data, workload: Deployment/db, snapshot: nightly, steady: 5s }
finding: [nightly is ready, stop the 1 pod]
kill-at: delete persistentvolumeclaims
recovered:
  - vars.claim.spec.dataSource.name == "nightly" && vars.db.status.readyReplicas == 1
  - vars.volume.spec.persistentVolumeReclaimPolicy == "Retain"
undo:
  at: delete persistentvolumeclaims
  restores: [vars.claim.?spec.?volumeName.orValue(""), vars.db.spec.replicas]
