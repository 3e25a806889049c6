block: db-cache-promote
title: Make a replica the primary of an ElastiCache group
summary: >-
  After approval, promotes the replica and ends the run. ElastiCache allows manual promotion only while automatic failover
  and Multi-AZ are off. So they are switched off first, and on again at the end, also after an undo.
# Refuses: a group that is not available, has cluster mode on, or has no such replica.
region: ${params.region}
parameters:
  group: { type: name, description: Id of the replication group }
  failoverTarget: { type: string, description: The failover target; empty for a replica in another zone }
  maxLagMillis: { type: int, description: The maximum replication lag }
  lagMayBeUnknown: { type: bool, description: Accept that the lag is unknown }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: was, run: db-cache-state, with: { group: "${params.group}", failoverTarget: "${params.failoverTarget}" } }
  - set:
      failoverTarget: steps.was.heir
      lag: 'translated(steps.was.lagMillis < 0 ? "behind by an unknown time" : fill("about {0} ms behind", steps.was.lagMillis))'
  - id: history
    action: aws.call
    with: { service: elasticache, operation: DescribeEvents, limit: 1000, complete: true,
            params: { sourceIdentifier: "${params.group}", sourceType: replication-group, duration: 120 } }
    evidence: Events of ElastiCache in the last two hours
    keep: { last: 'max([""] + result.events.map(e, string(e.date) + " " + e.message))' }
    on-failure: continue
  - id: idle
    assert: steps.was.status == "available"
    message: ${params.group} is ${steps.was.status}, perhaps because ElastiCache is failing it over. Check again in five minutes.
  - id: single
    assert: "!steps.was.sharded"
    message: ${params.group} has cluster mode on, where only ElastiCache itself promotes. If it does not, call AWS Support.
  - id: replica
    assert: vars.failoverTarget != ""
    message: ${params.group} has no replica, or not the one that you specified. Add one, or restore a snapshot.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Promote ${vars.failoverTarget}
      message: >-
        ${steps.was.primary} is the primary of ${params.group}.
        It would promote ${vars.failoverTarget}, which is ${vars.lag.en}, if that is at most ${params.maxLagMillis} ms.
        Last event: ${listed(steps.history.last.orValue("could not be read"), "none in two hours")}.
        Check slow commands and hot keys first: load follows the primary.
  - id: failover
    title: Promote ${vars.failoverTarget}
    gate: >-
      Make ${vars.failoverTarget} the primary of ${params.group} instead of ${steps.was.primary}? Connections break, and writes that it
      lacks are lost: it is ${vars.lag.en}. Automatic failover is off meanwhile.
    lock: database/${params.group}
    guards:
      - db-cache-has-heir:
          { group: "${params.group}", primary: "${steps.was.primary}", failoverTarget: "${vars.failoverTarget}",
            maxLagMillis: "${params.maxLagMillis}", lagMayBeUnknown: "${params.lagMayBeUnknown}" }
    steps:
      - id: manual
        title: Switch automatic failover off
        when: steps.was.automatic
        action: aws.call
        with:
          service: elasticache
          operation: ModifyReplicationGroup
          params: { replicationGroupId: "${params.group}", automaticFailoverEnabled: false, multiAZEnabled: false, applyImmediately: true }
        undo: { none: It is always switched on again at the end. }
      - id: isManual
        title: Automatic failover is off
        action: aws.call
        with: { service: elasticache, operation: DescribeReplicationGroups,
                params: { replicationGroupId: "${params.group}" } }
        until: result.replicationGroups.exists(g, g.status == "available" && g.automaticFailover == "disabled")
        status: >-
          the group is ${listed(result.replicationGroups.map(g, g.status), "-")}; automatic failover:
          ${listed(result.replicationGroups.map(g, g.automaticFailover), "-")}
        every: 10s
        within: 15m
      - id: promote
        title: Make ${vars.failoverTarget} the primary
        action: aws.call
        with:
          service: elasticache
          operation: ModifyReplicationGroup
          params: { replicationGroupId: "${params.group}", primaryClusterId: "${vars.failoverTarget}", applyImmediately: true }
        undo: { none: "Failing back causes another outage, so it is a separate run." }
      - id: isPrimary
        title: ${vars.failoverTarget} is the primary
        action: aws.call
        with: { service: elasticache, operation: DescribeReplicationGroups,
                params: { replicationGroupId: "${params.group}" } }
        keep:
          primaries: >-
            cel.bind(shards, flatten(result.replicationGroups.map(g, g.nodeGroups)),
            flatten(shards.map(s, s.nodeGroupMembers)).filter(m, m.currentRole == "primary").map(m, m.cacheClusterId))
        until: vars.failoverTarget in result.primaries
        status: 'primary: ${listed(result.primaries, "none")}'
        every: 10s
        within: 15m
    finally:
      - id: calm
        title: ElastiCache takes changes again
        when: '!(state.manual in ["skipped", "not-run"])'
        action: aws.call
        with: { service: elasticache, operation: DescribeReplicationGroups,
                params: { replicationGroupId: "${params.group}" } }
        until: result.replicationGroups.exists(g, g.status == "available")
        status: the group is ${listed(result.replicationGroups.map(g, g.status), "-")}
        every: 10s
        within: 15m
      - id: automatic
        title: Switch automatic failover on again
        when: '!(state.manual in ["skipped", "not-run"])'
        action: aws.call
        with:
          service: elasticache
          operation: ModifyReplicationGroup
          params: { replicationGroupId: "${params.group}", automaticFailoverEnabled: true, multiAZEnabled: "${steps.was.multiAz}",
                    applyImmediately: true }
  - id: isAutomatic
    title: Automatic failover is as before
    action: aws.call
    with: { service: elasticache, operation: DescribeReplicationGroups,
            params: { replicationGroupId: "${params.group}" } }
    until: result.replicationGroups.exists(g, g.status == "available" && (g.automaticFailover == "enabled") == steps.was.automatic)
    status: >-
      the group is ${listed(result.replicationGroups.map(g, g.status), "-")}; automatic failover: ${listed(result.replicationGroups.map(g,
      g.automaticFailover), "-")}
    every: 10s
    within: 15m
  - id: promoted
    finish:
      outcome: done
      message: >-
        ${vars.failoverTarget} is the primary, as ElastiCache reports. No write was tested. Restart clients that still write to
        ${steps.was.primary}.
