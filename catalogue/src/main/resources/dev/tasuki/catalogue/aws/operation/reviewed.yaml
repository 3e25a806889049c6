# What people have judged of each operation that aws.call knows, as "SERVICE Operation".
# What an operation takes and answers stands in services/SERVICE.yaml.
#
#   risk     read, or the risk of the change
#   summary  said in place of the summary of aws.call
# Only of a change:
#   repeat   what may be done after a lost attempt: safe, token, probe or ask
#   facts    what an approval rests on, beside the account
#   undo     by: the operation of the same service that takes it back; with: the params passed
#            on to it; asked: true if a person is asked first
#   no-undo  why nothing has to be taken back. With neither, the runbook has to say it.

sts GetCallerIdentity: { risk: read }
health DescribeEvents: { risk: read }
cloudtrail LookupEvents: { risk: read }
cloudwatch DescribeAlarms: { risk: read }
cloudwatch GetMetricStatistics: { risk: read }
guardduty GetFindings: { risk: read }
backup DescribeBackupJob: { risk: read }
backup ListRecoveryPointsByResource: { risk: read }
backup StartBackupJob:
  risk: reversible
  repeat: token
  no-undo: A backup harms nothing; it goes with its retention.
eks DescribeCluster: { risk: read }
eks ListUpdates: { risk: read }
eks DescribeUpdate: { risk: read }
eks ListNodegroups: { risk: read }
eks DescribeNodegroup: { risk: read }
eks ListFargateProfiles: { risk: read }
eks ListAccessEntries: { risk: read }
eks DescribeAccessEntry: { risk: read }
eks ListAssociatedAccessPolicies: { risk: read }
eks ListInsights: { risk: read }
eks DescribeInsight: { risk: read }
eks DescribeInsightsRefresh: { risk: read }
eks DescribeClusterVersions: { risk: read }
eks ListAddons: { risk: read }
eks DescribeAddon: { risk: read }
eks DescribeAddonVersions: { risk: read }
eks StartInsightsRefresh: { risk: temporary, repeat: safe, no-undo: It only looks anew. }
eks UpdateClusterVersion: { risk: dangerous, repeat: token, facts: [version, status] }
eks UpdateAddon: { risk: disruptive, repeat: token, facts: [addonVersion] }
eks UpdateNodegroupVersion: { risk: disruptive, repeat: token, facts: [releaseVersion] }
eks UpdateNodegroupConfig: { risk: disruptive, repeat: token, facts: [scalingConfig] }
eks CreateAccessEntry:
  risk: dangerous
  repeat: token
  undo: { by: DeleteAccessEntry, with: [clusterName, principalArn] }
eks DeleteAccessEntry: { risk: dangerous, repeat: safe }
eks AssociateAccessPolicy:
  risk: dangerous
  repeat: safe
  undo: { by: DisassociateAccessPolicy, with: [clusterName, policyArn, principalArn] }
eks DisassociateAccessPolicy: { risk: dangerous, repeat: safe }
ec2 DescribeInstances: { risk: read }
ec2 DescribeInstanceStatus: { risk: read }
ec2 DescribeSubnets: { risk: read }
ec2 GetConsoleOutput: { risk: read }
autoscaling DescribeAutoScalingInstances: { risk: read }
autoscaling DescribeAutoScalingGroups: { risk: read }
autoscaling DescribeScalingActivities: { risk: read }
autoscaling SetDesiredCapacity: { risk: disruptive, repeat: safe, facts: [desiredCapacity] }
rds DescribeDBClusters: { risk: read }
rds DescribeDBInstances: { risk: read }
rds DescribeEvents: { risk: read }
rds DescribePendingMaintenanceActions: { risk: read }
rds FailoverDBCluster: { risk: disruptive, repeat: ask, facts: [writer, status] }
docdb DescribeDBClusters: { risk: read }
docdb DescribeDBInstances: { risk: read }
docdb DescribeEvents: { risk: read }
docdb DescribePendingMaintenanceActions: { risk: read }
docdb FailoverDBCluster: { risk: disruptive, repeat: ask, facts: [writer, status] }
neptune DescribeDBClusters: { risk: read }
neptune DescribeDBInstances: { risk: read }
neptune DescribeEvents: { risk: read }
neptune DescribePendingMaintenanceActions: { risk: read }
neptune FailoverDBCluster: { risk: disruptive, repeat: ask, facts: [writer, status] }
rds DescribeGlobalClusters: { risk: read }
rds DescribeDBProxyTargets: { risk: read }
rds RebootDBInstance: { risk: disruptive, repeat: ask, facts: [availabilityZone, status] }
rds SwitchoverGlobalCluster: { risk: dangerous, repeat: ask, facts: [primary, status] }
rds FailoverGlobalCluster: { risk: irreversible, repeat: ask, facts: [primary, status] }
elasticache DescribeReplicationGroups: { risk: read }
elasticache DescribeEvents: { risk: read }
elasticache ModifyReplicationGroup: { risk: dangerous, repeat: safe, facts: [primary, status] }
elasticache TestFailover:
  risk: disruptive
  repeat: ask
  summary: "A test tool of AWS, limited in number and possibly blocked in large events: for drills only."
memorydb DescribeClusters: { risk: read }
memorydb DescribeEvents: { risk: read }
memorydb FailoverShard:
  risk: disruptive
  repeat: ask
  summary: "A test tool of AWS, limited in number and possibly blocked in large events: for drills only."
iam GetUser: { risk: read }
iam GetRole: { risk: read }
iam ListAccessKeys: { risk: read }
iam GetAccessKeyLastUsed: { risk: read }
iam ListAttachedUserPolicies: { risk: read }
iam ListUserPolicies: { risk: read }
iam ListGroupsForUser: { risk: read }
iam ListAttachedRolePolicies: { risk: read }
iam ListRolePolicies: { risk: read }
iam GetLoginProfile: { risk: read }
iam SimulatePrincipalPolicy: { risk: read }
lambda ListFunctions: { risk: read }
sso-admin ListAccountAssignmentsForPrincipal: { risk: read }
organizations ListPoliciesForTarget: { risk: read }
iam DeleteLoginProfile: { risk: dangerous, repeat: safe }
iam DeleteAccessKey: { risk: irreversible, repeat: safe }
iam DetachUserPolicy: { risk: dangerous, repeat: safe }
iam DetachRolePolicy: { risk: dangerous, repeat: safe }
iam DeleteUserPolicy: { risk: irreversible, repeat: safe }
iam DeleteUser: { risk: irreversible, repeat: safe }
lambda DeleteFunction: { risk: irreversible, repeat: safe }
sso-admin DeleteAccountAssignment:
  risk: dangerous
  repeat: safe
  undo: { by: CreateAccountAssignment, with: [instanceArn, permissionSetArn, principalId, principalType, targetId, targetType], asked: true }
sso-admin CreateAccountAssignment: { risk: dangerous, repeat: safe }
organizations AttachPolicy:
  risk: dangerous
  repeat: safe
  undo: { by: DetachPolicy, with: [policyId, targetId], asked: true }
organizations DetachPolicy: { risk: dangerous, repeat: safe }
