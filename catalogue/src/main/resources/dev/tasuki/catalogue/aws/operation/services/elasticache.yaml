DescribeReplicationGroups:
  takes:
    replicationGroupId: { text: Only this group., example: sessions, optional: true }
  answers:
    replicationGroups: { records: The groups. }
    replicationGroups.replicationGroupId: { text: Its name., example: sessions }
    replicationGroups.status: { text: "creating, available, modifying, deleting, create-failed or snapshotting.", example: available }
    replicationGroups.automaticFailover: { text: "enabled, disabled, enabling or disabling.", example: enabled }
    replicationGroups.multiAZ: { text: enabled or disabled., example: enabled }
    replicationGroups.memberClusters: { texts: Its nodes., example: "[ sessions-001 ]" }
    replicationGroups.nodeGroups: { records: Its shards. }
    replicationGroups.nodeGroups.nodeGroupId: { text: The shard., example: "0001" }
    replicationGroups.nodeGroups.status: { text: available and others., example: available }
    replicationGroups.nodeGroups.nodeGroupMembers: { records: Its nodes. }
    replicationGroups.nodeGroups.nodeGroupMembers.cacheClusterId: { text: The node., example: sessions-001 }
    replicationGroups.nodeGroups.nodeGroupMembers.currentRole: { text: primary or replica; empty in cluster mode., example: primary }
    replicationGroups.nodeGroups.nodeGroupMembers.preferredAvailabilityZone: { text: Its zone., example: eu-west-1a }
DescribeEvents:
  takes:
    sourceIdentifier: { text: What they are about., example: sessions, optional: true }
    sourceType: { text: Which kind of thing that is., example: replication-group, one-of: [cache-cluster, replication-group], optional: true }
    duration: { int: "How far back, in minutes.", example: 120, min: 1, max: 20160, optional: true }
  answers:
    events: { records: "What happened, oldest first." }
    events.sourceIdentifier: { text: What it is about., example: sessions }
    events.message: { text: In words., example: Failover complete }
    events.date: { moment: When. }
ModifyReplicationGroup:
  takes:
    replicationGroupId: { text: The group., example: sessions }
    automaticFailoverEnabled: { bool: Whether a replica takes over by itself., example: false, optional: true }
    primaryClusterId: { text: The node that becomes primary; automatic failover has to be off., example: sessions-002, optional: true }
    applyImmediately: { bool: "Now, not in its maintenance window.", example: true }
  answers:
    replicationGroup: { record: The group. }
    replicationGroup.status: { text: modifying and others., example: modifying }
    replicationGroup.automaticFailover: { text: "enabled, disabled, enabling or disabling.", example: disabling }
TestFailover:
  takes:
    replicationGroupId: { text: The group., example: sessions }
    nodeGroupId: { text: The shard., example: "0001" }
  answers:
    replicationGroup: { record: The group. }
    replicationGroup.status: { text: modifying and others., example: modifying }
