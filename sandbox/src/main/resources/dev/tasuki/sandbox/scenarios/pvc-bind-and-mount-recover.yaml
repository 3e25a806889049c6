runbook: pvc-bind-and-mount-recover
story:
  en: The EBS CSI controller hangs, and a new claim of the orders database stays Pending.
  ja: EBS CSI コントローラーがハングし、注文データベースの新しい PVC が Pending のままです。
configuration: { clusters: { prod-a: { may-change: [kube-system] } } }
watch:
  claim: /api/v1/namespaces/unbound-$ROUND/persistentvolumeclaims/data
  events: /api/v1/namespaces/unbound-$ROUND/events
  driver: /apis/apps/v1/namespaces/kube-system/deployments/ebs-csi-controller
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: kube-system, name: ebs-csi-controller }
      spec:
        selector: { matchLabels: { app: ebs-csi-controller } }
        template:
          metadata: { labels: { app: ebs-csi-controller } }
          spec: { containers: [{ name: plugin, image: "registry.example/ebs:1.50" }] }
  - apply: { apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: ebs-$ROUND }, provisioner: ebs.csi.aws.com }
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { namespace: unbound-$ROUND, name: data }
      spec: { storageClassName: ebs-$ROUND, accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
  - await: vars.events.items.exists(e, e.reason == "ExternalProvisioning")
controllers:                              # the CSI driver, once it has been restarted
  - each: /api/v1/namespaces/unbound-$ROUND/persistentvolumeclaims
    when: size(vars.driver.spec.template.metadata.annotations) > 0 && vars.it.status.phase == "Pending"
    then:
      - apply:
          apiVersion: v1
          kind: PersistentVolume
          metadata: { name: unbound-$ROUND }
          spec:
            storageClassName: ebs-$ROUND
            accessModes: [ReadWriteOnce]
            capacity: { storage: 10Gi }
            csi: { driver: ebs.csi.aws.com, volumeHandle: vol-0123456789abcdef0 }
            claimRef: { namespace: unbound-$ROUND, name: data, uid: "${vars.it.metadata.uid}" }
alert: { name: KubernetesPersistentvolumeclaimPending, labels: { namespace: unbound-$ROUND, persistentvolumeclaim: data } }
finding: [ebs-csi-controller has reported nothing]
params: { trial: 1s }
repeats: [patch deployments]              # one begins the trial, one ends it
recovered: [vars.claim.status.phase == "Bound"]
afterwards: [{ delete: /apis/apps/v1/namespaces/kube-system/deployments/ebs-csi-controller }]
