# Rows of actions.yaml with other inputs, or an AWS that answers otherwise.
- { like: grow, name: too much, with: { sizeGiB: 301 }, fails: more than 3 times }
- { like: grow, name: never shrinks, with: { sizeGiB: 50 }, output: { changed: false, sizeGiB: 100 } }
- { like: grow, name: nothing asked, with: { sizeGiB: 0, iops: 0 }, fails: give sizeGiB }
- like: grow
  name: fails later
  altered: { ec2:DescribeVolumesModifications: { VolumesModifications: [{ ModificationState: failed, StatusMessage: no capacity }] } }
  changes: [ModifyVolume]
  fails: no capacity
- like: isolate
  name: never opens unless asked
  with: { cutConnections: false }
  changes: [CreateTags, CreateTags, CreateSecurityGroup, RevokeSecurityGroupEgress, ModifyNetworkInterfaceAttribute, ModifyNetworkInterfaceAttribute]
- like: release
  name: tags are gone
  altered: { ec2:DescribeNetworkInterfaces: { NetworkInterfaces: [{ TagSet: [{ Key: other }] }] } }
  fails: set its groups by hand
- like: snapshots
  name: a snapshot fails
  play: { faults: [{ operation: ec2:DescribeSnapshots, fault: altered, skip: 1, set: { Snapshots: [{ State: error, StateMessage: key disabled }] } }] }
  changes: [CreateSnapshots]
  fails: key disabled
- { like: contain role, name: of another account, with: { principal: "arn:aws:iam::999999999999:role/apps/shop-api" }, fails: check the account }
- { like: contain user, name: has no sessions, with: { mode: sessions }, fails: only a role }
- like: contain role
  name: a policy of that name that allows is replaced
  play:
    setup:
      - operation: iam:PutRolePolicy
        with: { RoleName: shop-api, PolicyName: tasuki-contain-INC-1, PolicyDocument: '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"*","Resource":"*"}]}' }
  changes: [PutRolePolicy]
- { like: deactivate, name: unknown key, with: { accessKeyId: AKIAIOSFODNN7EXAMPLE }, fails: does not know }
- { like: control plane, name: two versions, with: { version: "1.35" }, fails: one minor version at a time }
- { like: control plane, name: is there, with: { version: "1.33" }, output: { changed: false } }
- like: control plane
  name: is late
  with: { within: 1m }
  altered: { eks:DescribeUpdate: { update: { status: InProgress } } }
  changes: [UpdateClusterVersion]
  fails: retry waits again
- like: node group
  name: a budget stops it
  altered: { eks:DescribeUpdate: { update: { status: Failed, errors: [{ errorCode: PodEvictionFailure }] } } }
  changes: [UpdateNodegroupVersion]
  fails: PodEvictionFailure
- { like: add-on, name: another version, with: { from: v1.10.0 }, fails: has version "v1.11.4" }
- like: add-on
  name: it keeps its IAM role
  guarded: act
  with: { addon: vpc-cni, from: v1.19.6, version: v1.20.1 }
  changes: [UpdateAddon]
  sends: ["serviceAccountRoleArn=arn:aws:iam::123456789012:role/cni"]
- { like: restore instance, name: name is taken, with: { name: shop-reader }, fails: choose another name }
- { like: restore instance, name: member of a cluster, with: { source: shop-reader }, fails: "kind: cluster" }
- { like: restore instance, name: before the backups, with: { time: "2001-01-01T00:00:00Z" }, fails: has no backup }
- { like: restore instance, name: from a snapshot, with: { snapshot: shop-nightly }, changes: [RestoreDBInstanceFromDBSnapshot] }
- like: restore instance
  name: a cluster to a time
  with: { kind: cluster, source: shop-aurora, time: "2020-01-02T00:00:00Z" }
  play: { faults: [{ operation: rds:DescribeDBClusters, fault: altered, times: 1, set: { DBClusters: [{ EarliestRestorableTime: "2020-01-01T00:00:00Z" }] } }] }
  changes: [RestoreDBClusterToPointInTime, CreateDBInstance, CreateDBInstance]
  sends: ["restoreToTime=2020-01-02T00:00:00Z"]
- like: restore cluster
  name: snapshot of another
  altered: { rds:DescribeDBClusterSnapshots: { DBClusterSnapshots: [{ DBClusterIdentifier: payroll, DbClusterResourceId: cluster-OTHER }] } }
  fails: was taken of "payroll"
- { like: cut over, name: no replacement, with: { replacement: typo }, fails: a cut-over needs }
- like: cut over
  name: replacement is not ready
  altered: { rds:DescribeDBInstances: { DBInstances: [{ DBInstanceStatus: creating }] } }
  fails: retry when it is available
- like: cut over
  name: clusters
  with: { kind: cluster }
  play:
    setup:
      - { operation: rds:CreateDBCluster, with: { DBClusterIdentifier: shop, Engine: aurora-mysql, MasterUsername: owner, MasterUserPassword: only-in-moto } }
      - { operation: rds:CreateDBCluster, with: { DBClusterIdentifier: shop-new, Engine: aurora-mysql, MasterUsername: owner, MasterUserPassword: only-in-moto } }
  changes: [ModifyDBCluster, ModifyDBCluster]
- { like: versions, name: too many, with: { atMost: 1 }, fails: atMost is 1 }
- { like: large object, name: suspended, altered: { s3:GetBucketVersioning: { Status: Suspended } }, fails: would destroy data }
- like: versions
  name: one is archived
  play: { faults: [{ operation: s3:CopyObject, when: { Key: orders/2.csv }, fault: error, error: InvalidObjectState, status: 403 }] }
  changes: [CopyObject]
  output: { ok: false, done: 1, failures: { orders/2.csv: InvalidObjectState } }
- like: large object
  name: written meanwhile
  play: { faults: [{ operation: s3:CompleteMultipartUpload, fault: error, error: PreconditionFailed, status: 412 }] }
  changes: [CreateMultipartUpload, UploadPartCopy, UploadPartCopy, AbortMultipartUpload]
  output: { ok: false }
- like: revert
  name: leaves what was written since
  play: { setup: [{ operation: s3:PutObject, with: { Bucket: shop-orders, Key: orders/2.csv, Body: bmV3 } }] }
  changes: [CopyObject]
- like: revert
  name: fails for what is left
  play: { faults: [{ operation: s3:DeleteObject, fault: denied }] }
  changes: [CopyObject]
  fails: 1 objects could not be taken back
- like: shift
  name: an alarm fires during the first hold
  play: { faults: [{ operation: cloudwatch:DescribeAlarms, fault: altered, skip: 3, set: { MetricAlarms: [{ StateValue: ALARM }] } }] }
  changes: [ChangeResourceRecordSets]
  fails: alarm "api-5xx" fires
- like: shift
  name: a record is not as it was read
  altered: { route53:ListResourceRecordSets: { ResourceRecordSets: [{ TTL: 60 }] } }
  fails: do not match the current values
- { like: shift, name: unknown alarm, with: { alarms: [typo] }, fails: does not know "typo" }
- { like: shift, name: other weights, with: { from: { blue: 70, green: 30 } }, fails: not on the way }
- { like: shift, name: all zero, with: { to: { blue: 0, green: 0 } }, fails: not all 0 }
- { like: shift, name: steps fall, with: { steps: [50, 10, 100] }, fails: rise to 100 }
- { like: command, name: nobody online, with: { instanceIds: [i-0fedcba9876543210] }, fails: does not reach }
- like: command
  name: is late
  with: { within: 30s }
  play: { answers: [{ operation: ssm:SendCommand, create: commands/1, set: { CommandId: "1", InstanceId: i-0123456789abcdef0, Status: InProgress }, answer: { Command: "${resource}" } }] }
  changes: [SendCommand, CancelCommand]
  output: { ok: false }
- { like: logs, name: times out, altered: { logs:GetQueryResults: { status: Timeout } }, may-repeat: [StartQuery], fails: Timeout }
- like: logs
  name: keeps the id of a key and masks a password
  altered: { logs:GetQueryResults: { results: [[{ field: key, value: AKIAIOSFODNN7EXAMPLE }, { field: line, value: password=hunter22 }]] } }
  may-repeat: [StartQuery]
  output: { rows: [{ key: AKIAIOSFODNN7EXAMPLE, line: "password=***" }] }
- like: athena
  name: keeps the id of a key and masks a password
  altered:
    athena:GetQueryResults:
      ResultSet:
        Rows:
          - Data: [{ VarCharValue: event }, { VarCharValue: error }]
          - Data: [{ VarCharValue: AKIAIOSFODNN7EXAMPLE }, { VarCharValue: password=hunter22 }]
          - Data: [{ VarCharValue: StopLogging }, { VarCharValue: AccessDenied }]
  may-repeat: [StartQueryExecution]
  output: { rows: [{ event: AKIAIOSFODNN7EXAMPLE, error: "password=***" }, { event: StopLogging, error: AccessDenied }] }
- like: athena
  name: writes
  altered: { athena:GetPreparedStatement: { PreparedStatement: { QueryStatement: "/* select */ INSERT INTO t /* */ SELECT 1" } } }
  fails: may change data
- like: athena
  name: has more rows
  altered: { athena:GetQueryResults: { NextToken: more } }
  play: { answers: [{ operation: athena:GetQueryRuntimeStatistics, answer: { QueryRuntimeStatistics: { Rows: { OutputRows: 5000 } } } }] }
  may-repeat: [StartQueryExecution]
  output: { cut: true, count: 5000 }
- like: isolate
  name: is protected
  guarded: look
  play: { setup: [{ operation: ec2:CreateTags, with: { Resources: [<instance/Instances/0/InstanceId>], Tags: [{ Key: protected, Value: "true" }] } }] }
  fails: protected-tags
- like: large object
  name: is protected
  guarded: look
  play: { answers: [{ operation: s3:GetBucketTagging, answer: { TagSet: [{ Key: protected, Value: "true" }] } }] }
  fails: protected-tags
- like: cut over
  name: only the replacement is protected
  guarded: act
  play:
    answers:
      - operation: resourcegroupstaggingapi:GetResources
        answer: { ResourceTagMappingList: [{ ResourceARN: "arn:aws:rds:ap-northeast-1:123456789012:db:shop-new", Tags: [{ Key: protected, Value: "true" }] }] }
  fails: protected-tags
- { like: command, name: is not listed, guarded: look, with: { document: AWS-RunShellScript }, fails: ssm-documents }
- { like: automation, name: is listed, guarded: look, with: { document: Acme-StopQueue }, changes: [StartAutomationExecution], output: { ok: true } }
- { like: automation, name: is not listed, guarded: look, with: { document: AWS-StopEC2Instance }, fails: ssm-automations }
- like: contain role
  name: is not permitted
  guarded: look
  altered: { iam:SimulatePrincipalPolicy: { EvaluationResults: [{ EvalDecision: implicitDeny }] } }
  fails: lacks iam:PutRolePolicy
- like: schedule
  name: has ended
  altered: { scheduler:GetSchedule: { EndDate: "2020-01-01T00:00:00Z" } }
  fails: create a new one
- like: schedule
  name: a start in the past is not sent, since AWS refuses it
  altered: { scheduler:GetSchedule: { StartDate: "2020-01-01T00:00:00Z" } }
  play: { answers: [{ operation: scheduler:UpdateSchedule, when: { StartDate: "2020-01-01T00:00:00Z" }, error: ValidationException }] }
  changes: [UpdateSchedule]
- like: restore DocumentDB
  name: Neptune takes its parameter group at once
  with: { kind: cluster, source: graph, name: shop-new }
  changes: [RestoreDBClusterToPointInTime, CreateDBInstance]
  sends: [dbClusterParameterGroupName=audited, engine=neptune]
- like: access point
  name: one without a user does not become root
  with: { accessPoint: fsap-0000000c, path: /restored/media }
  changes: [CreateAccessPoint]
  sends: ["fileSystemId=fs-0123abcd, rootDirectory="]
