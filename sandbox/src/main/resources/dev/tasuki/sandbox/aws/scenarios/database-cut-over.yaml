# Two DB instances. As in RDS, a renamed one keeps its old name for a while.
resources:
  databases:
    damaged: { DbiResourceId: db-DAMAGED, DBInstanceIdentifier: shop, DBInstanceStatus: available, Endpoint: { Address: shop.rds.example } }
    restored: { DbiResourceId: db-RESTORED, DBInstanceIdentifier: shop-new, DBInstanceStatus: available, Endpoint: { Address: shop-new.rds.example } }
answers:
  - { operation: rds:DescribeDBInstances, answer: { DBInstances: "${resources.databases}" } }
  - operation: rds:ModifyDBInstance
    resource: databases/damaged
    while: { DBInstanceIdentifier: "${request.DBInstanceIdentifier}", DBInstanceStatus: available }
    set: { PendingModifiedValues: { DBInstanceIdentifier: "${request.NewDBInstanceIdentifier}" } }
    then:
      - { after-reads: 1, set: { DBInstanceStatus: renaming, PendingModifiedValues: null } }
      - after-reads: 1
        set:
          DBInstanceStatus: rebooting
          DBInstanceIdentifier: ${request.NewDBInstanceIdentifier}
          Endpoint: { Address: "${request.NewDBInstanceIdentifier}.rds.example" }
      - { after-reads: 2, set: { DBInstanceStatus: available } }
    answer: { DBInstance: "${resource}" }
  - operation: rds:ModifyDBInstance
    resource: databases/restored
    while: { DBInstanceIdentifier: "${request.DBInstanceIdentifier}", DBInstanceStatus: available }
    set: { PendingModifiedValues: { DBInstanceIdentifier: "${request.NewDBInstanceIdentifier}" } }
    then:
      - { after-reads: 1, set: { DBInstanceStatus: renaming, PendingModifiedValues: null } }
      - after-reads: 1
        set:
          DBInstanceStatus: rebooting
          DBInstanceIdentifier: ${request.NewDBInstanceIdentifier}
          Endpoint: { Address: "${request.NewDBInstanceIdentifier}.rds.example" }
      - { after-reads: 2, set: { DBInstanceStatus: available } }
    answer: { DBInstance: "${resource}" }
  - { operation: rds:ModifyDBInstance, error: InvalidDBInstanceState }
