runbook: vpc-cni-ip-exhaustion
story:
  en: The subnet of the pods has two addresses left, and an interface of a node that is gone holds thirty.
  ja: Pod 用サブネットの空きは 2 個で、削除済みノードのインターフェイスが 30 個を保持しています。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    vpc:
      subnet:
        SubnetId: subnet-0a1b
        AvailableIpAddressCount: 2
        settings: "{}"
        interfaces:
          - NetworkInterfaceId: eni-0a1b2c3d
            SubnetId: subnet-0a1b
            Status: available
            TagSet: [{ Key: node.k8s.amazonaws.com/createdAt, Value: "2024-01-04T09:00:00Z" }]
      cni: { addonVersion: v1.20.1-eksbuild.1, status: ACTIVE }
  answers:
    - { operation: "eks:DescribeCluster", answer: { cluster: { resourcesVpcConfig: { subnetIds: [subnet-0a1b] } } } }
    - { operation: "ec2:DescribeSubnets", resource: vpc/subnet, answer: { Subnets: ["${resource}"] } }
    - { operation: "ec2:DescribeNetworkInterfaces", resource: vpc/subnet, answer: { NetworkInterfaces: "${resource.interfaces}" } }
    - { operation: "ec2:DeleteNetworkInterface", resource: vpc/subnet, set: { interfaces: [], AvailableIpAddressCount: 12 } }
    - { operation: "eks:DescribeAddon", resource: vpc/cni, answer: { addon: "${resource}" } }
    - { operation: "eks:DescribeUpdate", answer: { update: { status: Successful } } }
    - operation: eks:UpdateAddon
      resource: vpc/subnet
      set: { AvailableIpAddressCount: 90, settings: "${request.configurationValues}" }
      answer: { update: { id: "${uuid}" } }
watch:
  subnet: { resource: vpc/subnet }
alert: { name: EksAvailableIPs, labels: { round: "$ROUND" } }
finding: ["subnet-0a1b: 2", delete 1 unused interface]
kill-at: eks:UpdateAddon
recovered: [size(vars.subnet.interfaces) == 0, vars.subnet.settings.contains("WARM_IP_TARGET")]
undo:
  at: eks:UpdateAddon
  restores: [vars.subnet.settings]
