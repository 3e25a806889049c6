runbook: node-volumes-release
story:
  en: The instance of a node is stopped, and a volume is still attached to the node.
  ja: ノードのインスタンスが停止し、ボリュームがアタッチされたままです。
aws:
  setup:
    - { operation: "ec2:RunInstances", with: { ImageId: ami-12c6146b, MinCount: 1, MaxCount: 1 }, as: started/dead }
    - { operation: "ec2:StopInstances", with: { InstanceIds: ["${resources.started.dead.Instances.0.InstanceId}"] } }
watch:
  node: /api/v1/nodes/dead-$ROUND
  started: { resource: started/dead }
  attachment: /apis/storage.k8s.io/v1/volumeattachments/dead-$ROUND
arrange:
  - apply:
      apiVersion: v1
      kind: Node
      metadata: { name: dead-$ROUND, labels: { topology.kubernetes.io/zone: ap-northeast-1a }, annotations: { tasuki.dev/unhealthy: "true" } }
      spec: { providerID: "aws:///ap-northeast-1a/${vars.started.Instances[0].InstanceId}" }
      status: node/lost
  - apply:
      apiVersion: storage.k8s.io/v1
      kind: VolumeAttachment
      metadata: { name: dead-$ROUND }
      spec: { attacher: ebs.csi.aws.com, nodeName: dead-$ROUND, source: { persistentVolumeName: dead-$ROUND } }
controllers:                              # the CSI driver
  - each: /api/v1/nodes
    when: vars.it.spec.taints.exists(t, t.key == "node.kubernetes.io/out-of-service")
    then: [{ delete: "/apis/storage.k8s.io/v1/volumeattachments/${vars.it.metadata.name}" }]
params: { node: dead-$ROUND }
finding: [is stopped]
outcome: unverified                       # the runbook does not follow the pods
recovered: [size(vars.attachment) == 0]
undo:
  at: patch nodes
  restores:
    - vars.node.spec.?taints.orValue([]).filter(t, t.key == "node.kubernetes.io/out-of-service")
afterwards: [{ delete: /api/v1/nodes/dead-$ROUND }]
