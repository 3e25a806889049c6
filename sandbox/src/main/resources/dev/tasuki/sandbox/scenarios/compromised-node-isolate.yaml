runbook: compromised-node-isolate
story:
  en: Falco has seen a kernel module being injected on a node.
  ja: ノードへのカーネルモジュールの注入を Falco が検知しました。
aws:
  setup:
    - { operation: "ec2:DescribeSubnets", with: {}, as: listed/subnets }
    - { operation: "ec2:DescribeSecurityGroups", with: { GroupNames: [default] }, as: listed/groups }
    - operation: ec2:CreateNetworkInterface    # moto would show a group of the instance itself on its interfaces for ever
      with: { SubnetId: "${resources.listed.subnets.Subnets.0.SubnetId}", Groups: ["${resources.listed.groups.SecurityGroups.0.GroupId}"] }
      as: made/interface
    - operation: ec2:RunInstances
      with:
        { ImageId: ami-12c6146b, MinCount: 1, MaxCount: 1,
          NetworkInterfaces: [{ DeviceIndex: 0, NetworkInterfaceId: "${resources.made.interface.NetworkInterface.NetworkInterfaceId}" }] }
      as: started/suspect
  answers:
    - { operation: "autoscaling:DescribeAutoScalingInstances", answer: { AutoScalingInstances: [] } }
watch:
  node: /api/v1/nodes/suspect-$ROUND
  started: { resource: started/suspect }
  made: { resource: made/interface }
  interfaces: { operation: "ec2:DescribeNetworkInterfaces", with: {} }
arrange:
  - apply:
      apiVersion: v1
      kind: Node
      metadata: { name: suspect-$ROUND }
      spec: { providerID: "aws:///ap-northeast-1a/${vars.started.Instances[0].InstanceId}" }
alert: { source: falco, name: Linux Kernel Module Injection Detected, cluster: prod-a, labels: { node: suspect-$ROUND } }
finding: [is the node suspect-$ROUND]
forms: { connections/ended: { silent: true } }
kill-at: ec2:CreateSnapshots
recovered:
  - vars.node.spec.unschedulable
  - vars.interfaces.NetworkInterfaces.exists(n, n.Groups.map(g, g.GroupName) == ["tasuki-isolation-" + vars.started.Instances[0].InstanceId])
undo:
  at: ec2:ModifyNetworkInterfaceAttribute
  restores:
    - vars.node.spec.?unschedulable.orValue(false)
    - >-
      vars.interfaces.NetworkInterfaces.filter(n, n.NetworkInterfaceId == vars.made.NetworkInterface.NetworkInterfaceId)
      .map(n, n.Groups.map(g, g.GroupName))
afterwards: [{ delete: /api/v1/nodes/suspect-$ROUND }]
