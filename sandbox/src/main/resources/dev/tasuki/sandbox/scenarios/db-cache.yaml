runbook: db-failover
story:
  en: The primary of an ElastiCache group hangs, and ElastiCache does not fail it over.
  ja: ElastiCache のプライマリがハングしていますが、自動ではフェイルオーバーしません。
target: prod
aws:
  resources:
    caches:
      sessions-$ROUND: { Failover: enabled, Zones: enabled, Primary: sessions-001, Replica: sessions-002 }
  answers:
    - operation: elasticache:DescribeReplicationGroups
      resource: caches/${request.ReplicationGroupId}
      answer:
        ReplicationGroups:
          - Status: available
            AutomaticFailover: ${resource.Failover}
            MultiAZ: ${resource.Zones}
            NodeGroups:
              - NodeGroupMembers:
                  - { CacheClusterId: "${resource.Primary}", CurrentRole: primary }
                  - { CacheClusterId: "${resource.Replica}", CurrentRole: replica }
    - { operation: "elasticache:ModifyReplicationGroup", when: { AutomaticFailoverEnabled: false, MultiAZEnabled: false },
        resource: "caches/${request.ReplicationGroupId}", set: { Failover: disabled, Zones: disabled }, answer: {} }
    - { operation: "elasticache:ModifyReplicationGroup", when: { AutomaticFailoverEnabled: true, MultiAZEnabled: true },
        resource: "caches/${request.ReplicationGroupId}", set: { Failover: enabled, Zones: enabled }, answer: {} }
    - { operation: "elasticache:ModifyReplicationGroup", when: { PrimaryClusterId: sessions-002 }, while: { Failover: disabled },
        resource: "caches/${request.ReplicationGroupId}", set: { Primary: sessions-002, Replica: sessions-001 }, answer: {} }
    - { operation: "elasticache:ModifyReplicationGroup", error: InvalidReplicationGroupState }
    - { operation: "elasticache:DescribeEvents", answer: {} }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: ReplicationLag } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0.25] }] }
watch:
  cache: { resource: caches/sessions-$ROUND }
params: { database: sessions-$ROUND, kind: elasticache }
finding: [promote sessions-002, 250 ms behind]
kill-at: elasticache:ModifyReplicationGroup
repeats: ["elasticache:ModifyReplicationGroup"]
recovered: ['vars.cache.Primary == "sessions-002" && vars.cache.Failover == "enabled" && vars.cache.Zones == "enabled"']
undo:
  at: elasticache:ModifyReplicationGroup
  restores: [vars.cache]
