DescribeCluster:
  takes:
    name: { text: The cluster., example: prod-a, min: 1, max: 100 }
  answers:
    cluster: { record: The cluster. }
    cluster.name: { text: Its name., example: prod-a }
    cluster.arn: { text: Its ARN., example: "arn:aws:eks:eu-west-1:111122223333:cluster/prod-a" }
    cluster.version: { text: Its Kubernetes version., example: "1.33" }
    cluster.platformVersion: { text: Its platform version., example: eks.12 }
    cluster.status: { text: "CREATING, ACTIVE, DELETING, FAILED, UPDATING or PENDING.", example: ACTIVE }
    cluster.endpoint: { text: Its address., example: "https://ABCDEF.gr7.eu-west-1.eks.amazonaws.com" }
    cluster.upgradePolicy: { record: How long it is supported. }
    cluster.upgradePolicy.supportType: { text: STANDARD or EXTENDED., example: STANDARD }
    cluster.health: { record: What is wrong with it. }
    cluster.health.issues: { records: Each one. }
    cluster.health.issues.code: { text: A code., example: Ec2SubnetNotFound }
    cluster.health.issues.message: { text: In words., example: Subnet not found }
    cluster.health.issues.resourceIds: { texts: What it is about., example: "[ subnet-0123 ]" }
    cluster.resourcesVpcConfig: { record: Where it stands. }
    cluster.resourcesVpcConfig.subnetIds: { texts: Its subnets., example: "[ subnet-0123456789abcdef0 ]" }
    cluster.resourcesVpcConfig.securityGroupIds: { texts: Its security groups., example: "[ sg-0123456789abcdef0 ]" }
    cluster.resourcesVpcConfig.clusterSecurityGroupId: { text: The group that EKS made., example: sg-0123456789abcdef0 }
    cluster.resourcesVpcConfig.vpcId: { text: Its VPC., example: vpc-0123456789abcdef0 }
    cluster.resourcesVpcConfig.endpointPublicAccess: { bool: It can be reached from outside., example: false }
ListUpdates:
  takes:
    name: { text: The cluster., example: prod-a, min: 1, max: 100 }
    nodegroupName: { text: Only of this node group., example: workers, optional: true }
    addonName: { text: Only of this add-on., example: coredns, optional: true }
  answers:
    updateIds: { texts: "Their ids, newest first.", example: "[ 2f0b7a4e ]" }
DescribeUpdate:
  takes:
    name: { text: The cluster., example: prod-a, min: 1, max: 100 }
    updateId: { text: The update., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
    nodegroupName: { text: "The node group, if it is one's.", example: workers, optional: true }
    addonName: { text: "The add-on, if it is one's.", example: coredns, optional: true }
  answers:
    update: { record: The update. }
    update.id: { text: Its id., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
    update.status: { text: "InProgress, Failed, Cancelled or Successful.", example: Successful }
    update.type: { text: What it changes., example: VersionUpdate }
    update.createdAt: { moment: When it began. }
    update.errors: { records: Why it failed. }
    update.errors.errorCode: { text: A code., example: PodEvictionFailure }
    update.errors.errorMessage: { text: In words., example: Reached max retries while trying to evict pods }
    update.errors.resourceIds: { texts: What it is about., example: "[ ip-10-0-1-17.ec2.internal ]" }
ListNodegroups:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
  answers:
    nodegroups: { texts: Their names., example: "[ workers ]" }
DescribeNodegroup:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    nodegroupName: { text: The node group., example: workers }
  answers:
    nodegroup: { record: The node group. }
    nodegroup.nodegroupName: { text: Its name., example: workers }
    nodegroup.status: { text: "CREATING, ACTIVE, UPDATING, DELETING, CREATE_FAILED, DELETE_FAILED or DEGRADED.", example: ACTIVE }
    nodegroup.version: { text: Kubernetes version of its nodes., example: "1.32" }
    nodegroup.releaseVersion: { text: Version of their image., example: "1.32.3-20261101" }
    nodegroup.capacityType: { text: "ON_DEMAND, SPOT or CAPACITY_BLOCK.", example: ON_DEMAND }
    nodegroup.scalingConfig: { record: Its sizes. }
    nodegroup.scalingConfig.minSize: { int: The least., example: 3 }
    nodegroup.scalingConfig.maxSize: { int: The most., example: 9 }
    nodegroup.scalingConfig.desiredSize: { int: Now., example: 3 }
    nodegroup.updateConfig: { record: How it is updated. }
    nodegroup.updateConfig.maxUnavailable: { int: Nodes at once; 0 if a percentage is set., example: 1 }
    nodegroup.updateConfig.maxUnavailablePercentage: { int: Percent of nodes at once; 0 if a number is set., example: 0 }
    nodegroup.health: { record: What is wrong with it. }
    nodegroup.health.issues: { records: Each one. }
    nodegroup.health.issues.code: { text: A code., example: AsgInstanceLaunchFailures }
    nodegroup.health.issues.message: { text: In words., example: no capacity }
    nodegroup.health.issues.resourceIds: { texts: What it is about., example: "[ workers ]" }
    nodegroup.resources: { record: What it is made of. }
    nodegroup.resources.autoScalingGroups: { records: Its Auto Scaling groups. }
    nodegroup.resources.autoScalingGroups.name: { text: Name., example: eks-workers-1 }
ListFargateProfiles:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
  answers:
    fargateProfileNames: { texts: Their names., example: "[ system ]" }
ListAccessEntries:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    associatedPolicyArn: { text: Only those with this policy., example: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy", optional: true }
  answers:
    accessEntries: { texts: ARNs of the principals., example: '[ "arn:aws:iam::111122223333:role/api" ]' }
DescribeAccessEntry:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    principalArn: { text: The principal., example: "arn:aws:iam::111122223333:role/api" }
  answers:
    accessEntry: { record: The entry. }
    accessEntry.principalArn: { text: The principal., example: "arn:aws:iam::111122223333:role/api" }
    accessEntry.username: { text: Its name in the cluster., example: api }
    accessEntry.type: { text: "STANDARD, EC2_LINUX and others.", example: STANDARD }
    accessEntry.kubernetesGroups: { texts: Its groups in the cluster., example: "[ viewers ]" }
    accessEntry.createdAt: { moment: When it was made. }
ListAssociatedAccessPolicies:
  takes: eks DescribeAccessEntry
  answers:
    associatedAccessPolicies: { records: Its policies. }
    associatedAccessPolicies.policyArn: { text: The policy., example: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy" }
    associatedAccessPolicies.accessScope: { record: Where it holds. }
    associatedAccessPolicies.accessScope.type: { text: cluster or namespace., example: namespace }
    associatedAccessPolicies.accessScope.namespaces: { texts: The namespaces., example: "[ shop ]" }
    associatedAccessPolicies.associatedAt: { moment: Since when. }
ListInsights:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    filter: { record: Only these., optional: true }
    filter.categories: { texts: "UPGRADE_READINESS, MISCONFIGURATION or ROLLBACK_READINESS.", example: "[ UPGRADE_READINESS ]", optional: true }
    filter.kubernetesVersions: { texts: For these versions., example: '[ "1.34" ]', optional: true }
    filter.statuses: { texts: "PASSING, WARNING, ERROR or UNKNOWN.", example: "[ ERROR ]", optional: true }
  answers:
    insights: { records: The insights. }
    insights.id: { text: Its id., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
    insights.name: { text: Its name., example: Deprecated APIs removed in Kubernetes v1.34 }
    insights.category: { text: Its category., example: UPGRADE_READINESS }
    insights.kubernetesVersion: { text: The version it is about., example: "1.34" }
    insights.description: { text: What it looks for., example: Checks for usage of deprecated APIs }
    insights.lastRefreshTime: { moment: When it last looked. }
    insights.insightStatus: { record: What it found. }
    insights.insightStatus.status: { text: "PASSING, WARNING, ERROR or UNKNOWN.", example: PASSING }
    insights.insightStatus.reason: { text: Why., example: No deprecated API usage detected }
DescribeInsight:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    id: { text: The insight., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
  answers:
    insight: { record: The insight. }
    insight.name: { text: Its name., example: Deprecated APIs removed in Kubernetes v1.34 }
    insight.recommendation: { text: What to do., example: Update manifests }
    insight.insightStatus: { record: What it found. }
    insight.insightStatus.status: { text: "PASSING, WARNING, ERROR or UNKNOWN.", example: PASSING }
    insight.insightStatus.reason: { text: Why., example: No deprecated API usage detected }
    insight.resources: { records: What it is about. }
    insight.resources.kubernetesResourceUri: { text: An object in the cluster., example: "/apis/policy/v1beta1/podsecuritypolicies/x" }
    insight.resources.arn: { text: Something at AWS., example: "arn:aws:eks:eu-west-1:111122223333:addon/x" }
DescribeInsightsRefresh:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
  answers:
    status: { text: "IN_PROGRESS, FAILED or COMPLETED.", example: COMPLETED }
    message: { text: What went wrong; empty if nothing did., example: timed out }
    endedAt: { moment: When it ended. }
DescribeClusterVersions:
  takes:
    clusterVersions: { texts: Only these versions., example: '[ "1.33" ]', optional: true }
  answers:
    clusterVersions: { records: "Versions of Kubernetes, newest first." }
    clusterVersions.clusterVersion: { text: The version., example: "1.33" }
    clusterVersions.versionStatus: { text: "STANDARD_SUPPORT, EXTENDED_SUPPORT or UNSUPPORTED.", example: STANDARD_SUPPORT }
    clusterVersions.defaultVersion: { bool: New clusters get it., example: false }
    clusterVersions.endOfStandardSupportDate: { moment: When standard support ends. }
    clusterVersions.endOfExtendedSupportDate: { moment: When extended support ends. }
ListAddons:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
  answers:
    addons: { texts: Their names., example: "[ vpc-cni, coredns, kube-proxy ]" }
DescribeAddon:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    addonName: { text: The add-on., example: coredns }
  answers:
    addon: { record: The add-on. }
    addon.addonName: { text: Its name., example: coredns }
    addon.addonVersion: { text: Its version., example: v1.11.4-eksbuild.2 }
    addon.status: { text: "CREATING, ACTIVE, CREATE_FAILED, UPDATING, DELETING, DELETE_FAILED, DEGRADED or UPDATE_FAILED.", example: ACTIVE }
    addon.health: { record: What is wrong with it. }
    addon.health.issues: { records: Each one. }
    addon.health.issues.code: { text: A code., example: ConfigurationConflict }
    addon.health.issues.message: { text: In words., example: Conflicts found }
DescribeAddonVersions:
  takes:
    kubernetesVersion: { text: Only those that fit this version., example: "1.34", optional: true }
    addonName: { text: Only of this add-on., example: coredns, optional: true }
  answers:
    addons: { records: The add-ons. }
    addons.addonName: { text: Its name., example: coredns }
    addons.addonVersions: { records: "Its versions, newest first." }
    addons.addonVersions.addonVersion: { text: The version., example: v1.12.1-eksbuild.2 }
    addons.addonVersions.compatibilities: { records: The Kubernetes versions it fits. }
    addons.addonVersions.compatibilities.clusterVersion: { text: A version., example: "1.34" }
    addons.addonVersions.compatibilities.defaultVersion: { bool: It is what EKS would take., example: true }
StartInsightsRefresh:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
  answers:
    status: { text: "IN_PROGRESS, FAILED or COMPLETED.", example: IN_PROGRESS }
    message: { text: What went wrong; empty if nothing did., example: busy }
UpdateClusterVersion:
  takes:
    name: { text: The cluster., example: prod-a, min: 1, max: 100 }
    version: { text: "The version: one minor up, or within 7 days one back.", example: "1.34", pattern: '1\.[0-9]{2}' }
    force: { bool: Although insights say that it is not ready., example: false, optional: true }
  answers: eks DescribeUpdate
UpdateAddon:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    addonName: { text: The add-on., example: coredns }
    addonVersion: { text: The version., example: v1.12.1-eksbuild.2 }
    resolveConflicts: { text: What becomes of what was changed by hand., example: PRESERVE, one-of: [OVERWRITE, NONE, PRESERVE], optional: true }
    configurationValues: { text: "Its configuration, as JSON or YAML.", example: "{}", min: 0, max: 20000, optional: true }
  answers: eks DescribeUpdate
UpdateNodegroupVersion:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    nodegroupName: { text: The node group., example: workers }
    version: { text: "The version; left out: the cluster's.", example: "1.34", optional: true }
    releaseVersion: { text: "The version of the image; left out: the newest.", example: "1.34.1-20261101", optional: true }
    force: { bool: Go on although a disruption budget forbids an eviction., example: false, optional: true }
  answers: eks DescribeUpdate
UpdateNodegroupConfig:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    nodegroupName: { text: The node group., example: workers }
    scalingConfig: { record: Its sizes., optional: true }
    scalingConfig.minSize: { int: The least., example: 3, min: 0, max: 1000, optional: true }
    scalingConfig.maxSize: { int: The most., example: 9, min: 1, max: 1000, optional: true }
    scalingConfig.desiredSize: { int: Now., example: 4, min: 0, max: 1000, optional: true }
    updateConfig: { record: How it is updated., optional: true }
    updateConfig.maxUnavailable: { int: Nodes at once., example: 1, min: 1, max: 100, optional: true }
    updateConfig.maxUnavailablePercentage: { int: Percent of nodes at once., example: 10, min: 1, max: 100, optional: true }
  answers: eks DescribeUpdate
CreateAccessEntry:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    principalArn: { text: The user or role., example: "arn:aws:iam::111122223333:role/api" }
    kubernetesGroups: { texts: Its groups in the cluster., example: "[ viewers ]", optional: true }
    username: { text: Its name in the cluster., example: api, optional: true }
  answers:
    accessEntry: { record: The entry. }
    accessEntry.accessEntryArn: { text: Its ARN., example: "arn:aws:eks:eu-west-1:111122223333:access-entry/x" }
DeleteAccessEntry:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    principalArn: { text: The user or role., example: "arn:aws:iam::111122223333:role/api" }
AssociateAccessPolicy:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    principalArn: { text: The user or role., example: "arn:aws:iam::111122223333:role/api" }
    policyArn: { text: The access policy., example: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy" }
    accessScope: { record: Where it holds. }
    accessScope.type: { text: How far., example: cluster, one-of: [cluster, namespace] }
    accessScope.namespaces: { texts: The namespaces., example: "[ shop ]", optional: true }
  answers:
    associatedAccessPolicy: { record: The policy. }
    associatedAccessPolicy.policyArn: { text: Its ARN., example: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy" }
DisassociateAccessPolicy:
  takes:
    clusterName: { text: The cluster., example: prod-a, min: 1, max: 100 }
    principalArn: { text: The user or role., example: "arn:aws:iam::111122223333:role/api" }
    policyArn: { text: The access policy., example: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy" }
