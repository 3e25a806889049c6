# Each row is played undisturbed, and interrupted at each request. ActionRow describes the keys.
- name: grow
  scenario: full-volume
  action: aws.ec2.grow-volume
  with: { volumeId: vol-0123456789abcdef0, sizeGiB: 200, iops: 100 }
  changes: [ModifyVolume]
  output: { changed: true, sizeGiB: 200, previousSizeGiB: 100 }
  state:
    - { read: ec2:DescribeVolumes, with: { volumeIds: [vol-0123456789abcdef0] }, is: { volumes.size: "200", volumes.iops: "3000" } }
  voided-by: { ec2:DescribeVolumes: { Volumes: [{ Size: 150, VolumeType: io2 }] } }
- name: isolate
  scenario: compromised-instance
  action: aws.ec2.isolate-instance
  with: { instanceId: <instance/Instances/0/InstanceId>, cutConnections: true }
  changes: [CreateTags, CreateTags, CreateSecurityGroup, AuthorizeSecurityGroupIngress, ModifyNetworkInterfaceAttribute, ModifyNetworkInterfaceAttribute, RevokeSecurityGroupIngress, RevokeSecurityGroupEgress]
  output: { changed: true }
  state:
    - read: ec2:DescribeNetworkInterfaces
      with: { filters: [{ name: attachment.instance-id, values: [<instance/Instances/0/InstanceId>] }] }
      is:
        networkInterfaces.groups.groupName: tasuki-isolation-<instance/Instances/0/InstanceId> tasuki-isolation-<instance/Instances/0/InstanceId>
        networkInterfaces.tagSet.key: tasuki:groups-before tasuki:groups-before tasuki:more-groups-before tasuki:more-groups-before
    - read: ec2:DescribeSecurityGroups
      with: { filters: [{ name: group-name, values: [tasuki-isolation-<instance/Instances/0/InstanceId>] }] }
      is: { securityGroups.vpcId: <vpc/Vpc/VpcId>, securityGroups.ipPermissions: "", securityGroups.ipPermissionsEgress: "" }
  voided-by: { ec2:DescribeNetworkInterfaces: { NetworkInterfaces: [{ Groups: [{ GroupId: sg-0, GroupName: other }] }] } }
- name: release
  undoes: isolate
  action: aws.ec2.release-instance
  changes: [ModifyNetworkInterfaceAttribute, ModifyNetworkInterfaceAttribute, DeleteTags, DeleteTags, DeleteSecurityGroup]
- name: snapshots
  scenario: compromised-instance
  action: aws.ec2.snapshot-set
  with: { instanceId: <instance/Instances/0/InstanceId>, incident: shop, lockDays: 90 }
  changes: [CreateSnapshots, LockSnapshot, LockSnapshot]
  state:
    - { read: ec2:DescribeSnapshots, with: { filters: [{ name: "tag:tasuki:incident", values: [shop] }] }, is: { snapshots.volumeSize: 100 20 } }
    - { read: ec2:DescribeLockedSnapshots, with: {}, is: { snapshots.lockDuration: 90 90 } }
  voided-by: { ec2:DescribeInstances: { Reservations: [{ Instances: [{ BlockDeviceMappings: [{ Ebs: { VolumeId: vol-0 } }] }] }] } }
- name: deactivate
  scenario: compromised-identity
  action: aws.iam.deactivate-access-key
  with: { user: shop-deploy, accessKeyId: <key/AccessKey/AccessKeyId> }
  changes: [UpdateAccessKey]
  output: { changed: true, lastUsedService: "" }
  state:
    - { read: iam:ListAccessKeys, with: { userName: shop-deploy }, is: { accessKeyMetadata.status: Inactive } }
  voided-by: { iam:ListAccessKeys: { AccessKeyMetadata: [{ Status: Expired }] } }
- { name: activate, undoes: deactivate, action: aws.iam.activate-access-key, changes: [UpdateAccessKey] }
- name: contain role
  scenario: compromised-identity
  action: aws.iam.contain-principal
  with: { principal: "arn:aws:iam::123456789012:role/apps/shop-api", incident: INC-1, mode: sessions }
  changes: [PutRolePolicy]
  sends: [TokenIssueTime]
  output: { changed: true, policies: [orders] }
  state:
    - { read: iam:ListRolePolicies, with: { roleName: shop-api }, is: { policyNames: orders tasuki-contain-INC-1 } }
  voided-by: { iam:ListAttachedRolePolicies: { AttachedPolicies: [{ PolicyName: AdministratorAccess }, { PolicyName: Billing }] } }
- name: contain user
  scenario: compromised-identity
  action: aws.iam.contain-principal
  with: { principal: "arn:aws:iam::123456789012:user/shop-deploy", incident: INC-1, mode: all }
  changes: [PutUserPolicy]
  sends: ['[{"Action":"*","Effect":"Deny","Resource":"*"}]']
  state:
    - { read: iam:ListUserPolicies, with: { userName: shop-deploy }, is: { policyNames: tasuki-contain-INC-1 } }
  voided-by: { iam:ListUserPolicies: { PolicyNames: [backdoor] } }
- { name: release role, undoes: contain role, action: aws.iam.release-principal, changes: [DeleteRolePolicy] }
- name: control plane
  scenario: eks-updates
  action: aws.eks.update-cluster
  with: { cluster: prod-a, version: "1.34" }
  changes: [UpdateClusterVersion]
  output: { changed: true, previous: "1.33" }
  state:
    - { read: eks:DescribeCluster, with: { name: prod-a }, is: { cluster.version: "1.34" } }
  voided-by: { eks:DescribeCluster: { cluster: { version: "1.35", createdAt: "2026-02-01T00:00:00Z" } } }
- name: node group
  scenario: eks-updates
  action: aws.eks.update-nodegroup
  with: { cluster: prod-a, nodegroup: workers, version: "1.34" }
  changes: [UpdateNodegroupVersion]
  sends: [force=false]
  output: { changed: true, previous: "1.33" }
  state:
    - { read: eks:DescribeNodegroup, with: { clusterName: prod-a, nodegroupName: workers }, is: { nodegroup.version: "1.34" } }
  voided-by: { eks:DescribeNodegroup: { nodegroup: { version: "1.32", createdAt: "2026-02-01T00:00:00Z" } } }
- name: add-on
  scenario: eks-updates
  action: aws.eks.update-addon
  with: { cluster: prod-a, addon: coredns, from: v1.11.4, version: v1.12.1 }
  changes: [UpdateAddon]
  sends: [PRESERVE]
  output: { changed: true, previous: v1.11.4 }
  state:
    - { read: eks:DescribeAddon, with: { clusterName: prod-a, addonName: coredns }, is: { addon.addonVersion: v1.12.1, addon.status: ACTIVE } }
  voided-by:
    eks:DescribeAddon:
      addon: { addonVersion: v1.12.1, createdAt: "2026-02-01T00:00:00Z", serviceAccountRoleArn: "arn:aws:iam::123456789012:role/other" }
- name: restore instance
  scenario: damaged-database
  action: aws.rds.restore
  with: { kind: instance, source: shop, name: shop-new }
  changes: [RestoreDBInstanceToPointInTime]
  sends: [dbParameterGroupName=shop-tuned, deletionProtection=true, port=5433, vpcSecurityGroupIds, value=orders, useLatestRestorableTime=true]
  voided-by: { rds:DescribeDBInstances: { DBInstances: [{ DbiResourceId: db-OTHER, MultiAZ: true }] } }
- name: restore cluster
  scenario: damaged-database
  action: aws.rds.restore
  with: { kind: cluster, source: shop-aurora, name: shop-new, snapshot: shop-aurora-nightly }
  changes: [RestoreDBClusterFromSnapshot, CreateDBInstance, CreateDBInstance]
  sends: [port=5433, "dbInstanceClass=db.r6g.xlarge, dbInstanceIdentifier=shop-new-1"]
  voided-by: { rds:DescribeDBClusters: { DBClusters: [{ DbClusterResourceId: cluster-OTHER, Port: 1234 }] } }
- name: cut over
  scenario: database-cut-over
  action: aws.rds.cut-over
  with: { kind: instance, name: shop, replacement: shop-new, retired: shop-old }
  changes: [ModifyDBInstance, ModifyDBInstance]
  output: { changed: true, endpoint: shop.rds.example }
  state:
    - { read: rds:DescribeDBInstances, with: {}, is: { dbInstances.dbInstanceIdentifier: shop shop-old, dbInstances.pendingModifiedValues: "" } }
  voided-by: { rds:DescribeDBInstances: { DBInstances: [{ DbiResourceId: db-OTHER }] } }
- name: versions
  scenario: versioned-bucket
  later:
    - { operation: s3:PutObject, with: { Bucket: shop-orders, Key: "orders/1 注文+a.csv", Body: ZW5jcnlwdGVk, ContentType: text/plain } }
    - { operation: s3:DeleteObject, with: { Bucket: shop-orders, Key: orders/2.csv } }
    - { operation: s3:PutObject, with: { Bucket: shop-orders, Key: orders/ransom.txt, Body: cGF5 } }
  action: aws.s3.restore-versions
  with: { bucket: shop-orders, prefix: orders/, time: <then>, incident: INC-1 }
  changes: [CopyObject, CopyObject]
  sends: [ifMatch=, ifNoneMatch=*]
  output: { changed: true, ok: true, done: 2, newer: 1 }
  state:
    - { read: s3:ListObjectsV2, with: { bucket: shop-orders }, is: { contents.size: 3 4 4 4 } }
    - { read: s3:HeadObject, with: { bucket: shop-orders, key: "orders/1 注文+a.csv" }, is: { contentType: text/csv, metadata.team: orders } }
  voided-by: { s3:ListObjectVersions: { Versions: [{ LastModified: "2020-01-01T00:00:00Z" }] } }
- { name: revert, undoes: versions, action: aws.s3.revert-restore, changes: [CopyObject, DeleteObject] }
- name: large object
  scenario: large-object
  action: aws.s3.restore-versions
  with: { bucket: shop-dumps, prefix: "", time: "2020-01-02T00:00:00Z", incident: INC-1 }
  changes: [CreateMultipartUpload, UploadPartCopy, UploadPartCopy, CompleteMultipartUpload]
  may-repeat: [CreateMultipartUpload]
  sends: [bytes=0-67108863, bytes=67108864-99999999, tagging=team=a%26b, ssekmsKeyId=key-1]
  output: { ok: true, done: 1 }
  state:
    - { read: s3:ListObjectVersions, with: { bucket: shop-dumps }, is: { deleteMarkers.isLatest: "false" } }
  voided-by: { s3:ListObjectVersions: { DeleteMarkers: [{ LastModified: "2020-01-01T12:00:00Z" }] } }
- name: shift
  scenario: weighted-records
  action: aws.route53.shift
  with: { zoneId: Z0123456789, name: api.shop.example, from: { blue: 100, green: 0 }, to: { blue: 0, green: 200 }, steps: [10, 100], hold: 10s, alarms: [api-5xx] }
  changes: [ChangeResourceRecordSets, ChangeResourceRecordSets]
  sends: ["weight=90}", "weight=20}"]
  state:
    - { read: route53:ListResourceRecordSets, with: { hostedZoneId: Z0123456789 }, is: { resourceRecordSets.weight: 0 200 } }
  voided-by: { route53:ListResourceRecordSets: { ResourceRecordSets: [{ ResourceRecords: [{ Value: 192.0.2.9 }] }] } }
- name: schedule
  scenario: disabled-schedule
  action: aws.scheduler.set-state
  with: { schedule: shop-bill, from: DISABLED, to: ENABLED }
  changes: [UpdateSchedule]
  state:
    - read: scheduler:GetSchedule
      with: { name: shop-bill }
      is: { state: ENABLED, scheduleExpressionTimezone: Asia/Tokyo, target.input: all-customers, flexibleTimeWindow.maximumWindowInMinutes: "10" }
  voided-by: { scheduler:GetSchedule: { Target: { Input: other-customers } } }
- name: command
  scenario: systems-manager
  action: aws.ssm.run-command
  with: { document: Tasuki-PruneImages, instanceIds: [i-0123456789abcdef0, i-0fedcba9876543210] }
  changes: [SendCommand]
  output:
    ok: false
    instances:
      - { instanceId: i-0123456789abcdef0, status: Success, exitCode: 0, output: Deleted 14 images }
      - { instanceId: i-0fedcba9876543210, status: Undeliverable, exitCode: -1, output: "" }
  voided-by: { ssm:DescribeInstanceInformation: { InstanceInformationList: [{ PingStatus: Online }] } }
- name: automation
  scenario: systems-manager
  action: aws.ssm.run-automation
  with: { document: AWSSupport-CollectEKSInstanceLogs, parameters: { EKSInstanceId: [i-0123456789abcdef0] } }
  changes: [StartAutomationExecution]
  sends: [documentVersion=7]
  output: { ok: true, outputs: { upload.Url: ["s3://logs/node.tar.gz"] } }
  voided-by: { ssm:DescribeDocument: { Document: { DefaultVersion: "8" } } }
- name: case
  scenario: support
  action: aws.support.case
  with: { key: INC-1, subject: No answer, severity: critical, body: Since eight }
  changes: [CreateCase]
  sends: [severityCode=urgent, categoryCode=other]
  output: { changed: true }
  voided-by: { support:DescribeCases: { cases: [{ caseId: case-1, subject: "Other [tasuki:INC-1]" }, { caseId: case-2 }] } }
- name: logs
  scenario: queries
  action: aws.logs.query
  with: { logGroups: [audit], query: fields user, limit: 1 }
  may-repeat: [StartQuery]
  output: { rows: [{ user: deploy }], count: 2, cut: true, scannedBytes: 2048 }
- name: athena
  scenario: queries
  action: aws.athena.query
  with: { workgroup: incident, statement: activity, parameters: ["o'brien"] }
  may-repeat: [StartQueryExecution]
  sends: ["['o''brien']"]
  output: { rows: [{ event: CreateUser, error: "" }, { event: StopLogging, error: AccessDenied }], count: 2, cut: false, scannedBytes: 4096 }
- name: restore DocumentDB
  scenario: document-and-graph
  action: aws.rds.restore
  with: { kind: cluster, source: documents, name: shop-new }
  changes: [RestoreDBClusterToPointInTime, ModifyDBCluster, CreateDBInstance]
  sends: [port=27017, dbClusterParameterGroupName=without-tls, engine=docdb]
  voided-by: { rds:DescribeDBClusters: { DBClusters: [{ DbClusterResourceId: cluster-OTHER, Port: 1234 }] } }
- name: access point
  scenario: access-point
  action: aws.efs.copy-access-point
  with: { accessPoint: fsap-0000000a, path: /restored/media }
  changes: [CreateAccessPoint]
  sends: ["posixUser={gid=0, secondaryGids=[7], uid=0}, rootDirectory={path=/restored/media}"]
  output: { accessPoint: fsap-0000000b }
  voided-by: { efs:DescribeAccessPoints: { AccessPoints: [{ PosixUser: { Uid: 5 } }] } }
