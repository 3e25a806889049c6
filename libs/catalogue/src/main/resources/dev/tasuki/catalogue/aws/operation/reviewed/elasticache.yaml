looks:
  group: { by: DescribeReplicationGroups, with: { replicationGroupId: "${params.replicationGroupId}" }, absent: [ReplicationGroupNotFoundFault] }
changes:
  ModifyReplicationGroup:
    risk: dangerous
    repeat: safe
    look: group
    facts:
      primary: sort(flatten(result.replicationGroups.map(g, flatten(g.nodeGroups.map(n, n.nodeGroupMembers.filter(m, m.currentRole == 'primary').map(m, m.cacheClusterId))))))
      status: result.replicationGroups[0].status
    after: { primary: "[params.primaryClusterId]", status: "'modifying'" }
  CreateReplicationGroup:
    risk: reversible
    repeat: probe
    look: group
    probe:
      happened: result.replicationGroups.exists(g, g.replicationGroupCreateTime >= since)
      not-happened: size(result.replicationGroups) == 0
      answer: { replicationGroup: "${result.replicationGroups[0]}" }
  # Both take the count that is wanted, not a difference.
  IncreaseReplicaCount: { risk: disruptive, repeat: safe, done: [NoOperationFault] }
  ModifyReplicationGroupShardConfiguration:
    risk: dangerous
    repeat: safe
    look: group
    facts: { shards: "result.replicationGroups.map(g, size(g.nodeGroups))" }
    after: { shards: "[params.nodeGroupCount]" }
  TestFailover:
    risk: disruptive
    repeat: ask
    summary: "A test tool of AWS, limited in number and possibly blocked in large events: for drills only."
