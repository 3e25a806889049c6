DescribeDBClusters:
  takes: rds DescribeDBClusters
  answers: rds DescribeDBClusters
DescribeDBInstances:
  takes: rds DescribeDBInstances
  answers: rds DescribeDBInstances
DescribeEvents:
  takes: rds DescribeEvents
  answers: rds DescribeEvents
DescribePendingMaintenanceActions:
  takes: rds DescribePendingMaintenanceActions
  answers: rds DescribePendingMaintenanceActions
FailoverDBCluster:
  takes: rds FailoverDBCluster
  answers: rds FailoverDBCluster
