# What AWS does for each change that AwsRunsIT interrupts. The keys are explained in AwsChangeCase.
# Nothing here is taken from the reviewed table, so a wrong row fails.
- operation: ec2:RebootInstances
  with: { instanceIds: [i-0123456789abcdef0] }
- operation: sqs:SendMessage
  with: { queueUrl: "http://127.0.0.1/queue/orders", messageBody: again }
  answer: { MD5OfMessageBody: 639849f6b368019778991b32434354fc }
- operation: ec2:RunInstances
  with: { imageId: ami-12c6146b, minCount: 1, maxCount: 1 }
- operation: ec2:CreateSnapshot
  with: { volumeId: vol-0123456789abcdef0, description: before }
  read:
    operation: ec2:DescribeSnapshots
    before: { Snapshots: [{ SnapshotId: snap-0, Description: before, StartTime: "2020-01-01T00:00:00Z" }] }
    after:
      Snapshots:
        - { SnapshotId: snap-0, Description: before, StartTime: "2020-01-01T00:00:00Z" }
        - { SnapshotId: snap-1, Description: before, StartTime: "${resource.at}" }
- operation: rds:CreateDBSnapshot
  with: { dbInstanceIdentifier: orders, dbSnapshotIdentifier: before }
  again: DBSnapshotAlreadyExists
- operation: autoscaling:SuspendProcesses
  with: { autoScalingGroupName: web, scalingProcesses: [AZRebalance] }
  again: accepted
  undo: { operation: autoscaling:ResumeProcesses, again: accepted }
- operation: autoscaling:EnterStandby
  with: { autoScalingGroupName: web, instanceIds: [i-0123456789abcdef0], shouldDecrementDesiredCapacity: true }
  again: ValidationError
  undo: { operation: autoscaling:ExitStandby, without: [shouldDecrementDesiredCapacity], again: ValidationError }
- operation: cloudtrail:StopLogging
  with: { name: audit }
  again: accepted
  undo: { operation: cloudtrail:StartLogging, again: accepted }
  read: { operation: cloudtrail:GetTrail, before: { Trail: { Name: audit } }, after: { Trail: { Name: audit } } }
- operation: config:StopConfigurationRecorder
  with: { configurationRecorderName: default }
  again: accepted
  undo: { operation: config:StartConfigurationRecorder, again: accepted }
- operation: directconnect:StartBgpFailoverTest
  with: { virtualInterfaceId: dxvif-1, testDurationInMinutes: 5 }
  undo: { operation: directconnect:StopBgpFailoverTest, without: [testDurationInMinutes], again: DirectConnectClientException }
- operation: ec2:StopInstances
  with: { instanceIds: [i-0123456789abcdef0] }
  again: accepted
  undo: { operation: ec2:StartInstances, again: accepted }
- operation: ec2:AuthorizeSecurityGroupIngress
  with: { groupId: sg-0123456789abcdef0, ipPermissions: [{ ipProtocol: tcp, fromPort: 443, toPort: 443, ipRanges: [{ cidrIp: 192.0.2.0/24 }] }] }
  again: InvalidPermission.Duplicate
  undo: { operation: ec2:RevokeSecurityGroupIngress, again: InvalidPermission.NotFound }
- operation: ec2:AuthorizeSecurityGroupEgress
  with: { groupId: sg-0123456789abcdef0, ipPermissions: [{ ipProtocol: tcp, fromPort: 443, toPort: 443, ipRanges: [{ cidrIp: 192.0.2.0/24 }] }] }
  again: InvalidPermission.Duplicate
  undo: { operation: ec2:RevokeSecurityGroupEgress, again: InvalidPermission.NotFound }
- operation: ec2:DisableTransitGatewayRouteTablePropagation
  with: { transitGatewayRouteTableId: tgw-rtb-1, transitGatewayAttachmentId: tgw-attach-1 }
  again: TransitGatewayRouteTablePropagation.NotFound
  undo: { operation: ec2:EnableTransitGatewayRouteTablePropagation, again: TransitGatewayRouteTablePropagation.Duplicate }
- operation: eks:CreateAccessEntry
  with: { clusterName: shop, principalArn: "arn:aws:iam::123456789012:role/responder" }
  undo: { operation: eks:DeleteAccessEntry, again: ResourceNotFoundException }
- operation: eks:AssociateAccessPolicy
  with:
    clusterName: shop
    principalArn: arn:aws:iam::123456789012:role/responder
    policyArn: arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy
    accessScope: { type: cluster }
  again: accepted
  undo: { operation: eks:DisassociateAccessPolicy, without: [accessScope], again: ResourceNotFoundException }
- operation: events:EnableRule
  with: { name: nightly, eventBusName: shop }
  again: accepted
  undo: { operation: events:DisableRule, again: accepted }
- operation: events:DisableRule
  with: { name: nightly }
  again: accepted
  undo: { operation: events:EnableRule, again: accepted }
- operation: kms:DisableKey
  with: { keyId: 1234abcd-12ab-34cd-56ef-1234567890ab }
  again: accepted
  undo: { operation: kms:EnableKey, again: accepted }
- operation: organizations:AttachPolicy
  with: { policyId: p-quarantine, targetId: "210987654321" }
  again: DuplicatePolicyAttachmentException
  undo: { operation: organizations:DetachPolicy, again: PolicyNotAttachedException }
- operation: rds:StopDBInstance
  with: { dbInstanceIdentifier: orders }
  undo: { operation: rds:StartDBInstance }
  read:
    operation: rds:DescribeDBInstances
    before: { DBInstances: [{ DBInstanceIdentifier: orders, DbiResourceId: db-1, DBInstanceStatus: available }] }
    after: { DBInstances: [{ DBInstanceIdentifier: orders, DbiResourceId: db-1, DBInstanceStatus: stopped }] }
- operation: rds:RegisterDBProxyTargets
  with: { dbProxyName: shop, dbInstanceIdentifiers: [orders] }
  again: DBProxyTargetAlreadyRegisteredFault
  undo: { operation: rds:DeregisterDBProxyTargets, again: DBProxyTargetNotFoundFault }
- operation: rds:DeregisterDBProxyTargets
  with: { dbProxyName: shop, dbClusterIdentifiers: [orders] }
  again: DBProxyTargetNotFoundFault
  undo: { operation: rds:RegisterDBProxyTargets, again: DBProxyTargetAlreadyRegisteredFault }
- operation: sso-admin:DeleteAccountAssignment
  with:
    instanceArn: arn:aws:sso:::instance/ssoins-1234567890abcdef
    permissionSetArn: arn:aws:sso:::permissionSet/ssoins-1234567890abcdef/ps-1234567890abcdef
    principalId: 1234abcd-12ab-34cd-56ef-1234567890ab
    principalType: USER
    targetId: "210987654321"
    targetType: AWS_ACCOUNT
  again: accepted
  undo: { operation: sso-admin:CreateAccountAssignment, again: accepted }
- operation: elbv2:DeregisterTargets
  with: { targetGroupArn: "arn:aws:elasticloadbalancing:ap-northeast-1:123456789012:targetgroup/web/73e2d6bc24d8a067", targets: [{ id: i-0123456789abcdef0 }] }
  again: accepted
  undo: { operation: elbv2:RegisterTargets, again: accepted }
- operation: elbv2:RegisterTargets
  with: { targetGroupArn: "arn:aws:elasticloadbalancing:ap-northeast-1:123456789012:targetgroup/web/73e2d6bc24d8a067", targets: [{ id: i-0123456789abcdef0 }] }
  again: accepted
  undo: { operation: elbv2:DeregisterTargets, again: accepted }
