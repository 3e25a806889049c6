runbook: volume-capacity-iops-recover
story:
  en: The volume of the orders database is 97 % full.
  ja: 注文データベースのボリュームの使用率が 97 % になりました。
aws:
  setup:
    - { operation: "ec2:CreateVolume", with: { AvailabilityZone: ap-northeast-1a, Size: 100, VolumeType: gp3 }, as: volumes/orders }
watch:
  disk: { resource: volumes/orders }
  claim: /api/v1/namespaces/orders-$ROUND/persistentvolumeclaims/data
  snapshots: { operation: "ec2:DescribeSnapshots", with: { Filters: [{ Name: description, Values: ["Tasuki *"] }] } }
arrange:
  - apply:
      { apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: gp3 }, provisioner: ebs.csi.aws.com,
        allowVolumeExpansion: true }
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: orders-$ROUND }
      spec:
        storageClassName: gp3
        accessModes: [ReadWriteOnce]
        capacity: { storage: 100Gi }
        claimRef: { namespace: orders-$ROUND, name: data }
        csi: { driver: ebs.csi.aws.com, volumeHandle: "${vars.disk.VolumeId}" }
      status: { phase: Bound }
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { namespace: orders-$ROUND, name: data }
      spec: { storageClassName: gp3, volumeName: orders-$ROUND, accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Gi } } }
      status: { phase: Bound, capacity: { storage: 100Gi } }
controllers:                              # the CSI driver
  - each: /api/v1/namespaces/orders-$ROUND/persistentvolumeclaims
    when: vars.it.status.capacity.storage != vars.it.spec.resources.requests.storage
    status: { capacity: { storage: "${vars.it.spec.resources.requests.storage}" } }
metrics:
  - series: kubelet_volume_stats_capacity_bytes{namespace="orders-$ROUND",persistentvolumeclaim="data"}
    value: quantity(vars.claim.status.capacity.storage)
  - series: kubelet_volume_stats_available_bytes{namespace="orders-$ROUND",persistentvolumeclaim="data"}
    value: quantity(vars.claim.status.capacity.storage) - quantity("97Gi")
alert:
  name: KubePersistentVolumeFillingUp
  labels: { namespace: orders-$ROUND, persistentvolumeclaim: data, severity: critical }
finding: [is 97 % full, grow it to 150Gi]
kill-at: patch persistentvolumeclaims
recovered:
  - vars.claim.status.capacity.storage == "150Gi"
  - vars.snapshots.Snapshots.exists_one(s, s.VolumeId == vars.disk.VolumeId)
