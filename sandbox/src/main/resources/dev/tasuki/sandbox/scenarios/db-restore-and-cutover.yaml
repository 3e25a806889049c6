runbook: db-restore-and-cutover
story:
  en: A migration has emptied a table of a PostgreSQL instance.
  ja: マイグレーションが PostgreSQL インスタンスのテーブルを空にしました。
target: prod
aws:                                      # moto's renaming loses the id
  resources:
    databases:
      damaged:
        DbiResourceId: db-DAMAGED
        DBInstanceIdentifier: shop-$ROUND
        DBInstanceStatus: available
        DBInstanceClass: db.m6g.large
        Engine: postgres
        BackupRetentionPeriod: 7
        InstanceCreateTime: "2020-01-01T00:00:00Z"
        LatestRestorableTime: "2100-01-01T00:00:00Z"
        Endpoint: { Address: 127.0.0.1, Port: $POSTGRES_PORT }
  answers:
    - operation: rds:DescribeDBInstances
      when: { DBInstanceIdentifier: shop-$ROUND }
      resource: databases/damaged
      while: { DBInstanceIdentifier: shop-$ROUND }
      answer: { DBInstances: ["${resource}"] }
    - { operation: "rds:DescribeDBInstances", answer: { DBInstances: "${resources.databases}" } }
    - operation: rds:RestoreDBInstanceToPointInTime
      create: databases/restored
      set:
        DbiResourceId: db-RESTORED
        DBInstanceIdentifier: ${request.TargetDBInstanceIdentifier}
        DBInstanceStatus: available
        DBInstanceClass: db.m6g.large
        Engine: postgres
        BackupRetentionPeriod: 7
        TagList: ${request.Tags}
        Endpoint: { Address: 127.0.0.1, Port: $POSTGRES_PORT }
      answer: { DBInstance: "${resource}" }
    - operation: rds:ModifyDBInstance
      resource: databases/damaged
      while: { DBInstanceIdentifier: "${request.DBInstanceIdentifier}" }
      set: { DBInstanceIdentifier: "${request.NewDBInstanceIdentifier}" }
      answer: { DBInstance: "${resource}" }
    - operation: rds:ModifyDBInstance
      resource: databases/restored
      while: { DBInstanceIdentifier: "${request.DBInstanceIdentifier}" }
      set: { DBInstanceIdentifier: "${request.NewDBInstanceIdentifier}" }
      answer: { DBInstance: "${resource}" }
watch:
  damaged: { resource: databases/damaged }
  restored: { resource: databases/restored }
arrange:
  - set: { good: now - duration("1h") }
finding: [would restore a copy]
params: { database: shop-$ROUND, kind: instance, time: "${vars.good}", probeSchema: postgres, probeLogin: "$POSTGRES_SECRET" }
kill-at: rds:ModifyDBInstance
recovered: ['vars.restored.DBInstanceIdentifier == "shop-$ROUND" && vars.damaged.DBInstanceIdentifier.endsWith("-old")']
undo:
  at: rds:ModifyDBInstance
  restores: [vars.damaged.DBInstanceIdentifier]
