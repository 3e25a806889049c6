runbook: eks-upgrade
story:
  en: The cluster, its kube-proxy, its node group and a node of Karpenter are due for the next version of Kubernetes.
  ja: クラスター・kube-proxy・ノードグループ・Karpenter のノードを次の Kubernetes バージョンに更新する時期です。
configuration: { clusters: { prod-a: { eks-name: shop } } }
kinds: [{ apiVersion: velero.io/v1, kind: Backup }, { apiVersion: karpenter.sh/v1, kind: NodeClaim, scope: Cluster }]
aws:
  resources:
    eks:
      shop: { version: "1.33", status: ACTIVE, resourcesVpcConfig: { subnetIds: [subnet-0e45] } }
      kube-proxy: { addonVersion: v1.33.0-eksbuild.2, status: ACTIVE }
      workers: { version: "1.33", status: ACTIVE, amiType: AL2023_x86_64_STANDARD, scalingConfig: { desiredSize: 6 } }
  answers:
    - { operation: "eks:ListInsights", answer: {} }
    - { operation: "eks:ListAddons", answer: { addons: [kube-proxy] } }
    - { operation: "eks:ListNodegroups", answer: { nodegroups: [workers] } }
    - operation: ec2:DescribeSubnets
      when: { SubnetIds: [subnet-0e45] }
      answer: { Subnets: [{ AvailableIpAddressCount: 200 }] }
    - operation: eks:DescribeAddonVersions
      answer:
        addons:
          - addonVersions:
              - { addonVersion: v1.34.0-eksbuild.2, compatibilities: [{ clusterVersion: "1.34", defaultVersion: true }] }
    - { operation: "eks:DescribeAddon", resource: "eks/${request.addonName}", answer: { addon: "${resource}" } }
    - { operation: "eks:ListUpdates", resource: "eks/${request.addonName}", answer: { updateIds: ["${resource.update.id}"] } }
    - { operation: "eks:DescribeUpdate", resource: "eks/${request.addonName}", answer: { update: "${resource.update}" } }
    - operation: eks:UpdateAddon
      resource: eks/${request.addonName}
      set:
        status: UPDATING
        update: { id: "${uuid}", status: InProgress, createdAt: "${now}", params: [{ value: "${request.addonVersion}" }] }
      then: [{ after: 2s, set: { status: ACTIVE, addonVersion: "${request.addonVersion}", update: { status: Successful } } }]
      answer: { update: "${resource.update}" }
    - { operation: "eks:DescribeNodegroup", resource: "eks/${request.nodegroupName}", answer: { nodegroup: "${resource}" } }
    - { operation: "eks:ListUpdates", resource: "eks/${request.nodegroupName}", answer: { updateIds: ["${resource.update.id}"] } }
    - { operation: "eks:DescribeUpdate", resource: "eks/${request.nodegroupName}", answer: { update: "${resource.update}" } }
    - operation: eks:UpdateNodegroupVersion
      resource: eks/${request.nodegroupName}
      set:
        status: UPDATING
        update: { id: "${uuid}", status: InProgress, createdAt: "${now}", params: [{ value: "${request.version}" }] }
      then: [{ after: 2s, set: { status: ACTIVE, version: "${request.version}", update: { status: Successful } } }]
      answer: { update: "${resource.update}" }
    - { operation: "eks:DescribeCluster", resource: "eks/${request.name}", answer: { cluster: "${resource}" } }
    - { operation: "eks:ListUpdates", resource: "eks/${request.name}", answer: { updateIds: ["${resource.update.id}"] } }
    - { operation: "eks:DescribeUpdate", resource: "eks/${request.name}", answer: { update: "${resource.update}" } }
    - operation: eks:UpdateClusterVersion
      resource: eks/${request.name}
      set:
        status: UPDATING
        update: { id: "${uuid}", status: InProgress, createdAt: "${now}", params: [{ value: "${request.version}" }] }
      then: [{ after: 2s, set: { status: ACTIVE, version: "${request.version}", update: { status: Successful } } }]
      answer: { update: "${resource.update}" }
watch:
  cluster: { resource: eks/shop }
  proxy: { resource: eks/kube-proxy }
  workers: { resource: eks/workers }
  backups: /apis/velero.io/v1/namespaces/velero-$ROUND/backups
  node: /api/v1/nodes/drifted-$ROUND
arrange:
  - apply:
      apiVersion: karpenter.sh/v1
      kind: NodeClaim
      metadata: { name: drifted-$ROUND, finalizers: [karpenter.sh/termination] }
      status: { nodeName: drifted-$ROUND, conditions: [{ type: Drifted, status: "True", reason: AMIDrift }] }
  - apply: { apiVersion: v1, kind: Node, metadata: { name: drifted-$ROUND, labels: { karpenter.sh/nodepool: general } }, status: node/ready }
  - { patch: /api/v1/nodes/drifted-$ROUND/status, with: { status: { nodeInfo: { kubeletVersion: v1.33.4-eks-99d6cc0 } } } }
  - apply: { apiVersion: v1, kind: ServiceAccount, metadata: { namespace: velero-$ROUND, name: velero } }
controllers:                              # Karpenter and Velero
  - each: /apis/karpenter.sh/v1/nodeclaims
    when: has(vars.it.metadata.deletionTimestamp)
    patch: { metadata: { finalizers: null } }
    then: [{ delete: /api/v1/nodes/drifted-$ROUND }]
  - each: /apis/velero.io/v1/namespaces/velero-$ROUND/backups
    when: "!has(vars.it.status)"
    patch: { status: { phase: Completed } }
alert: { name: KubeVersionMismatch, labels: { round: "$ROUND" } }
finding: [kube-proxy v1.34.0-eksbuild.2, workers]
params: { version: "1.34", velero: velero-$ROUND, soak: 5s, karpenterWait: 5s }
kill-at: eks:UpdateClusterVersion
recovered:
  - size(vars.backups.items) == 1 && size(vars.node) == 0
  - vars.cluster.version == "1.34" && vars.workers.version == "1.34"
  - vars.proxy.addonVersion == "v1.34.0-eksbuild.2"
