DescribeDBClusters:
  takes:
    dbClusterIdentifier: { text: The cluster., example: shop, min: 1, max: 255, optional: true }
  answers:
    dbClusters: { records: The clusters. }
    dbClusters.dbClusterIdentifier: { text: Its name., example: shop }
    dbClusters.dbClusterArn: { text: Its ARN., example: "arn:aws:rds:eu-west-1:111122223333:cluster:shop" }
    dbClusters.engine: { text: Its engine., example: aurora-postgresql }
    dbClusters.engineVersion: { text: Its version., example: "17.5" }
    dbClusters.status: { text: "available, failing-over, modifying, backing-up and others.", example: available }
    dbClusters.endpoint: { text: Name of its writer., example: shop.cluster-x.eu-west-1.rds.amazonaws.com }
    dbClusters.readerEndpoint: { text: Name of its readers., example: shop.cluster-ro-x.eu-west-1.rds.amazonaws.com }
    dbClusters.multiAZ: { bool: It stands in several zones., example: true }
    dbClusters.earliestRestorableTime: { moment: From when on it can be restored. }
    dbClusters.latestRestorableTime: { moment: Until when it can be restored. }
    dbClusters.availabilityZones: { texts: Its zones., example: "[ eu-west-1a ]" }
    dbClusters.dbClusterMembers: { records: Its instances. }
    dbClusters.dbClusterMembers.dbInstanceIdentifier: { text: The instance., example: shop-1 }
    dbClusters.dbClusterMembers.isClusterWriter: { bool: It is the writer., example: true }
    dbClusters.dbClusterMembers.dbClusterParameterGroupStatus: { text: "in-sync, applying or pending-reboot.", example: in-sync }
    dbClusters.dbClusterMembers.promotionTier: { int: "The lower, the sooner it becomes writer.", example: 1 }
DescribeDBInstances:
  takes:
    dbInstanceIdentifier: { text: Only this instance., example: shop-1, optional: true }
  answers:
    dbInstances: { records: The instances. }
    dbInstances.dbInstanceIdentifier: { text: Its name., example: shop-1 }
    dbInstances.dbInstanceStatus: { text: "available, rebooting, modifying, storage-full and others.", example: available }
    dbInstances.dbClusterIdentifier: { text: Its cluster; empty for none., example: shop }
    dbInstances.engine: { text: Its engine., example: postgres }
    dbInstances.dbInstanceClass: { text: Its size., example: db.r7g.large }
    dbInstances.availabilityZone: { text: Its zone., example: eu-west-1a }
    dbInstances.multiAZ: { bool: It has a standby in another zone., example: true }
    dbInstances.secondaryAvailabilityZone: { text: The standby's zone; empty for none., example: eu-west-1b }
    dbInstances.allocatedStorage: { int: "Its storage, in GiB.", example: 200 }
    dbInstances.readReplicaDBInstanceIdentifiers: { texts: Its replicas., example: "[ shop-2 ]" }
    dbInstances.promotionTier: { int: "The lower, the sooner it becomes writer.", example: 1 }
    dbInstances.preferredBackupWindow: { text: "When it is backed up, in UTC.", example: "02:00-02:30" }
    dbInstances.latestRestorableTime: { moment: Until when it can be restored. }
    dbInstances.endpoint: { record: Where it answers. }
    dbInstances.endpoint.address: { text: Its name., example: shop-1.x.eu-west-1.rds.amazonaws.com }
    dbInstances.endpoint.port: { int: Its port., example: 5432 }
DescribeEvents:
  takes:
    sourceIdentifier: { text: What they are about., example: shop, optional: true }
    sourceType: { text: Which kind of thing that is., example: db-cluster, one-of: [db-instance, db-cluster, db-parameter-group, db-security-group, db-snapshot, db-cluster-snapshot], optional: true }
    duration: { int: "How far back, in minutes.", example: 120, min: 1, max: 20160, optional: true }
  answers:
    events: { records: "What happened, oldest first." }
    events.sourceIdentifier: { text: What it is about., example: shop-1 }
    events.message: { text: In words., example: "Completed failover to DB instance: shop-2" }
    events.eventCategories: { texts: "failover, availability, failure and others.", example: "[ failover ]" }
    events.date: { moment: When. }
DescribePendingMaintenanceActions:
  takes:
    resourceIdentifier: { text: Only for this ARN., example: "arn:aws:rds:eu-west-1:111122223333:cluster:shop", optional: true }
  answers:
    pendingMaintenanceActions: { records: What is going to be done. }
    pendingMaintenanceActions.resourceIdentifier: { text: To what., example: "arn:aws:rds:eu-west-1:111122223333:cluster:shop" }
    pendingMaintenanceActions.pendingMaintenanceActionDetails: { records: What. }
    pendingMaintenanceActions.pendingMaintenanceActionDetails.action: { text: Which action., example: system-update }
    pendingMaintenanceActions.pendingMaintenanceActionDetails.description: { text: In words., example: New OS }
    pendingMaintenanceActions.pendingMaintenanceActionDetails.currentApplyDate: { moment: When. }
FailoverDBCluster:
  takes:
    dbClusterIdentifier: { text: The cluster., example: shop, min: 1, max: 255 }
    targetDBInstanceIdentifier: { text: The instance that becomes writer., example: shop-2, optional: true }
  answers:
    dbCluster: { record: The cluster. }
    dbCluster.dbClusterIdentifier: { text: Its name., example: shop }
    dbCluster.dbClusterArn: { text: Its ARN., example: "arn:aws:rds:eu-west-1:111122223333:cluster:shop" }
    dbCluster.engine: { text: Its engine., example: aurora-postgresql }
    dbCluster.engineVersion: { text: Its version., example: "17.5" }
    dbCluster.status: { text: "available, failing-over, modifying, backing-up and others.", example: available }
    dbCluster.endpoint: { text: Name of its writer., example: shop.cluster-x.eu-west-1.rds.amazonaws.com }
    dbCluster.readerEndpoint: { text: Name of its readers., example: shop.cluster-ro-x.eu-west-1.rds.amazonaws.com }
    dbCluster.multiAZ: { bool: It stands in several zones., example: true }
    dbCluster.earliestRestorableTime: { moment: From when on it can be restored. }
    dbCluster.latestRestorableTime: { moment: Until when it can be restored. }
    dbCluster.availabilityZones: { texts: Its zones., example: "[ eu-west-1a ]" }
    dbCluster.dbClusterMembers: { records: Its instances. }
    dbCluster.dbClusterMembers.dbInstanceIdentifier: { text: The instance., example: shop-1 }
    dbCluster.dbClusterMembers.isClusterWriter: { bool: It is the writer., example: true }
    dbCluster.dbClusterMembers.dbClusterParameterGroupStatus: { text: "in-sync, applying or pending-reboot.", example: in-sync }
    dbCluster.dbClusterMembers.promotionTier: { int: "The lower, the sooner it becomes writer.", example: 1 }
DescribeGlobalClusters:
  takes:
    globalClusterIdentifier: { text: Only this one., example: shop-global, optional: true }
  answers:
    globalClusters: { records: The global clusters. }
    globalClusters.globalClusterIdentifier: { text: Its name., example: shop-global }
    globalClusters.status: { text: "available, failing-over, switching-over and others.", example: available }
    globalClusters.globalClusterMembers: { records: Its clusters. }
    globalClusters.globalClusterMembers.dbClusterArn: { text: The cluster., example: "arn:aws:rds:eu-west-1:111122223333:cluster:shop" }
    globalClusters.globalClusterMembers.isWriter: { bool: It is the primary., example: true }
    globalClusters.globalClusterMembers.synchronizationStatus: { text: connected or pending-resync., example: connected }
DescribeDBProxyTargets:
  takes:
    dbProxyName: { text: The proxy., example: shop-proxy }
  answers:
    targets: { records: What is behind it. }
    targets.rdsResourceId: { text: The instance., example: shop-1 }
    targets.role: { text: "READ_WRITE, READ_ONLY or UNKNOWN.", example: READ_WRITE }
    targets.type: { text: "RDS_INSTANCE, TRACKED_CLUSTER and others.", example: RDS_INSTANCE }
    targets.targetHealth: { record: How it is. }
    targets.targetHealth.state: { text: "REGISTERING, AVAILABLE or UNAVAILABLE.", example: AVAILABLE }
    targets.targetHealth.description: { text: Why., example: unreachable }
RebootDBInstance:
  takes:
    dbInstanceIdentifier: { text: The instance., example: shop-1 }
    forceFailover: { bool: The standby takes over., example: true, optional: true }
  answers:
    dbInstance: { record: The instance. }
    dbInstance.dbInstanceIdentifier: { text: Its name., example: shop-1 }
    dbInstance.dbInstanceStatus: { text: rebooting and others., example: rebooting }
SwitchoverGlobalCluster:
  takes:
    globalClusterIdentifier: { text: The global cluster., example: shop-global }
    targetDbClusterIdentifier: { text: ARN of the cluster that becomes primary., example: "arn:aws:rds:eu-central-1:111122223333:cluster:shop" }
  answers:
    globalCluster: { record: The global cluster. }
    globalCluster.globalClusterIdentifier: { text: Its name., example: shop-global }
    globalCluster.status: { text: switching-over and others., example: switching-over }
FailoverGlobalCluster:
  takes:
    globalClusterIdentifier: { text: The global cluster., example: shop-global }
    targetDbClusterIdentifier: { text: ARN of the cluster that becomes primary., example: "arn:aws:rds:eu-central-1:111122223333:cluster:shop" }
    allowDataLoss: { bool: What was not copied yet is lost., example: true }
  answers:
    globalCluster: { record: The global cluster. }
    globalCluster.globalClusterIdentifier: { text: Its name., example: shop-global }
    globalCluster.status: { text: failing-over and others., example: failing-over }
