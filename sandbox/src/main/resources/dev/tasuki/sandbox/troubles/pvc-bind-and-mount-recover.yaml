runbook: pvc-bind-and-mount-recover
story:
  en: The EBS CSI controller hangs, and a new claim of the orders database stays Pending.
  ja: EBS CSI コントローラーがハングし、注文データベースの新しい PVC が Pending のままです。
configuration: { clusters: { prod-a: { may-change: [kube-system] } } }
watch:
  claim: /api/v1/namespaces/unbound-$ROUND/persistentvolumeclaims/data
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
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { namespace: unbound-$ROUND, name: data }
      spec: { storageClassName: gp3, accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
  - apply:
      apiVersion: v1
      kind: Event
      metadata: { namespace: unbound-$ROUND, name: data.1 }
      involvedObject: { kind: PersistentVolumeClaim, namespace: unbound-$ROUND, name: data }
      type: Normal
      reason: ExternalProvisioning
      message: Waiting for a volume to be created by the external provisioner 'ebs.csi.aws.com'
      lastTimestamp: ${now}
controllers:                              # the CSI driver, once it has been restarted
  - each: /api/v1/namespaces/unbound-$ROUND/persistentvolumeclaims
    when: size(vars.driver.spec.template.metadata.annotations) > 0
    status: { phase: Bound }
alert: { name: KubernetesPersistentvolumeclaimPending, labels: { namespace: unbound-$ROUND, persistentvolumeclaim: data } }
finding: [ebs-csi-controller has said nothing]
mended: [vars.claim.status.phase == "Bound"]
afterwards: [{ delete: /apis/apps/v1/namespaces/kube-system/deployments/ebs-csi-controller }]
