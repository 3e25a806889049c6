# DocumentDB has no standbys, and no storage or replicas of a single instance.
DescribeDBClusters:
  takes: rds DescribeDBClusters
  answers: rds DescribeDBClusters
DescribeDBInstances:
  takes: rds DescribeDBInstances
  answers:
    dbInstances: { records: The instances. }
    dbInstances.dbInstanceIdentifier: { text: Its name., example: shop-1 }
    dbInstances.dbInstanceStatus: { text: "available, rebooting, modifying, storage-full and others.", example: available }
    dbInstances.dbClusterIdentifier: { text: Its cluster; empty for none., example: shop }
    dbInstances.engine: { text: Its engine., example: postgres }
    dbInstances.dbInstanceClass: { text: Its size., example: db.r7g.large }
    dbInstances.availabilityZone: { text: Its zone., example: eu-west-1a }
    dbInstances.promotionTier: { int: "The lower, the sooner it becomes writer.", example: 1 }
    dbInstances.preferredBackupWindow: { text: "When it is backed up, in UTC.", example: "02:00-02:30" }
    dbInstances.latestRestorableTime: { moment: Until when it can be restored. }
    dbInstances.endpoint: { record: Where it answers. }
    dbInstances.endpoint.address: { text: Its name., example: shop-1.x.eu-west-1.rds.amazonaws.com }
    dbInstances.endpoint.port: { int: Its port., example: 5432 }
DescribeEvents:
  takes: rds DescribeEvents
  answers: rds DescribeEvents
DescribePendingMaintenanceActions:
  takes: rds DescribePendingMaintenanceActions
  answers: rds DescribePendingMaintenanceActions
FailoverDBCluster:
  takes: rds FailoverDBCluster
  answers: rds FailoverDBCluster
