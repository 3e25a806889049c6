# An instance in moto with two interfaces, and the locks of snapshots, which moto lacks.
setup:
  - { operation: ec2:CreateVpc, with: { CidrBlock: 10.0.0.0/16, AmazonProvidedIpv6CidrBlock: true }, as: made/vpc }
  - operation: ec2:CreateSubnet
    with: { VpcId: "${resources.made.vpc.Vpc.VpcId}", CidrBlock: 10.0.1.0/24 }
    as: made/subnet
  - operation: ec2:CreateSecurityGroup
    with: { VpcId: "${resources.made.vpc.Vpc.VpcId}", GroupName: nodes, Description: nodes }
    as: made/nodes
  - operation: ec2:CreateSecurityGroup
    with: { VpcId: "${resources.made.vpc.Vpc.VpcId}", GroupName: pods, Description: pods }
    as: made/pods
  - operation: ec2:CreateNetworkInterface
    with: { SubnetId: "${resources.made.subnet.Subnet.SubnetId}", Groups: ["${resources.made.nodes.GroupId}"] }
    as: made/first
  - operation: ec2:CreateNetworkInterface
    with:
      SubnetId: ${resources.made.subnet.Subnet.SubnetId}
      Groups: ["${resources.made.nodes.GroupId}", "${resources.made.pods.GroupId}"]
    as: made/second
  - operation: ec2:RunInstances
    with:
      ImageId: ami-12c6146b
      MinCount: 1
      MaxCount: 1
      NetworkInterfaces:
        - { DeviceIndex: 0, NetworkInterfaceId: "${resources.made.first.NetworkInterface.NetworkInterfaceId}" }
        - { DeviceIndex: 1, NetworkInterfaceId: "${resources.made.second.NetworkInterface.NetworkInterfaceId}" }
      BlockDeviceMappings:
        - { DeviceName: /dev/sda1, Ebs: { VolumeSize: 20 } }
        - { DeviceName: /dev/sdb, Ebs: { VolumeSize: 100 } }
    as: made/instance
resources:
  locks: {}
answers:
  - operation: ec2:LockSnapshot
    create: locks/${request.SnapshotId}
    set: { SnapshotId: "${request.SnapshotId}", LockState: "${request.LockMode}", LockDuration: "${request.LockDuration}" }
  - { operation: ec2:DescribeLockedSnapshots, answer: { Snapshots: "${resources.locks}" } }
