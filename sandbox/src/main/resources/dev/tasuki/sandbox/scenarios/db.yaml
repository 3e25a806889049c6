runbook: db-failover
story:
  en: The writer of an Aurora cluster hangs, and RDS does not fail it over.
  ja: Aurora クラスターのライターがハングしていますが、RDS はフェイルオーバーしません。
aws:
  resources:
    databases:
      orders-$ROUND: { Status: available, Writer: orders-a, Reader: orders-c, Alarm: ALARM }
  answers:
    - operation: rds:DescribeDBClusters
      resource: databases/${request.DBClusterIdentifier}
      answer:
        DBClusters:
          - Engine: aurora-postgresql
            Status: ${resource.Status}
            Endpoint: 127.0.0.1
            Port: $POSTGRES_PORT
            LatestRestorableTime: ${now}
            DBClusterMembers:
              - { DBInstanceIdentifier: "${resource.Writer}", IsClusterWriter: true }
              - { DBInstanceIdentifier: "${resource.Reader}", IsClusterWriter: false }
    - operation: rds:DescribeDBInstances
      answer:
        DBInstances:
          - { DBInstanceIdentifier: orders-a, DBInstanceStatus: available, AvailabilityZone: ap-northeast-1a }
          - { DBInstanceIdentifier: orders-c, DBInstanceStatus: available, AvailabilityZone: ap-northeast-1c }
    - operation: rds:FailoverDBCluster
      resource: databases/${request.DBClusterIdentifier}
      set: { Status: failing-over }
      then:
        - after: 5s
          set: { Status: available, Writer: "${request.TargetDBInstanceIdentifier}", Reader: orders-a, Alarm: OK }
      answer: {}
    - { operation: "rds:DescribeEvents", answer: {} }
    - operation: cloudwatch:DescribeAlarms
      resource: databases/orders-$ROUND
      answer: { MetricAlarms: [{ StateValue: "${resource.Alarm}" }] }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: AuroraReplicaLag } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [18] }] }
watch:
  db: { resource: databases/orders-$ROUND }
alert:
  source: cloudwatch
  name: orders-$ROUND-write-latency
  account: "123456789012"
  labels: { namespace: AWS/RDS, metric: WriteLatency, DBClusterIdentifier: orders-$ROUND }
finding: [orders-c, 18 ms]
params: { steady: 5s, probeSchema: postgres, probeLogin: "$POSTGRES_SECRET" }
kill-at: rds:FailoverDBCluster
recovered: ['vars.db.Writer == "orders-c" && vars.db.Status == "available"']
