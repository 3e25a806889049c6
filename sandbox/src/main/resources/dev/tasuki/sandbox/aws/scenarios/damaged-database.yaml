# A DB instance and an Aurora cluster in moto, each with settings of its own and a snapshot.
setup:
  - operation: rds:CreateDBParameterGroup
    with: { DBParameterGroupName: shop-tuned, DBParameterGroupFamily: postgres16, Description: tuned }
  - operation: rds:CreateDBInstance
    with: { DBInstanceIdentifier: shop, Engine: postgres, DBInstanceClass: db.m6g.large, AllocatedStorage: 100, Port: 5433, DBParameterGroupName: shop-tuned, DeletionProtection: true, Tags: [{ Key: team, Value: orders }] }
  - { operation: rds:CreateDBSnapshot, with: { DBInstanceIdentifier: shop, DBSnapshotIdentifier: shop-nightly } }
  - operation: rds:CreateDBCluster
    with: { DBClusterIdentifier: shop-aurora, Engine: aurora-postgresql, MasterUsername: owner, MasterUserPassword: only-in-moto, Port: 5433 }
  - operation: rds:CreateDBInstance
    with: { DBInstanceIdentifier: shop-writer, DBClusterIdentifier: shop-aurora, Engine: aurora-postgresql, DBInstanceClass: db.r6g.xlarge }
  - operation: rds:CreateDBInstance
    with: { DBInstanceIdentifier: shop-reader, DBClusterIdentifier: shop-aurora, Engine: aurora-postgresql, DBInstanceClass: db.r6g.large }
  - operation: rds:CreateDBClusterSnapshot
    with: { DBClusterIdentifier: shop-aurora, DBClusterSnapshotIdentifier: shop-aurora-nightly }
