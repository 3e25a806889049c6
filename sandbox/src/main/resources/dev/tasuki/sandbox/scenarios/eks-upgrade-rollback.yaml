runbook: eks-upgrade-rollback
story:
  en: An operator of the shop does not work with the version that the cluster has just got.
  ja: アップグレードしたばかりのバージョンで、ショップのオペレーターが動きません。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    back:
      shop: { version: "1.35", status: ACTIVE, resourcesVpcConfig: { subnetIds: [subnet-0b4c] } }
  answers:
    - { operation: "eks:ListInsights", answer: {} }
    - { operation: "eks:ListAddons", answer: { addons: [] } }
    - { operation: "eks:ListNodegroups", answer: { nodegroups: [] } }
    - { operation: "ec2:DescribeSubnets", when: { SubnetIds: [subnet-0b4c] }, answer: { Subnets: [{ AvailableIpAddressCount: 200 }] } }
    - { operation: "eks:DescribeCluster", resource: back/shop, answer: { cluster: "${resource}" } }
    - { operation: "eks:ListUpdates", resource: back/shop, answer: { updateIds: [forward, "${resource.update.id}"] } }
    - operation: eks:DescribeUpdate
      when: { updateId: forward }
      answer: { update: { type: VersionUpdate, status: Successful, createdAt: "${now}", params: [{ value: "1.35" }] } }
    - { operation: "eks:DescribeUpdate", resource: back/shop, answer: { update: "${resource.update}" } }
    - operation: eks:UpdateClusterVersion
      resource: back/shop
      set:
        status: UPDATING
        update: { id: "${uuid}", status: InProgress, createdAt: "${now}", params: [{ value: "${request.version}" }] }
      then: [{ after: 2s, set: { status: ACTIVE, version: "${request.version}", update: { status: Successful } } }]
      answer: { update: "${resource.update}" }
watch:
  cluster: { resource: back/shop }
params: { version: "1.34" }
finding: [can go back to]
recovered: [vars.cluster.version == "1.34"]
