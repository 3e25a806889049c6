guard: db-cache-has-heir
title: The primary of the cache is the same, and its replica is up to date
parameters:
  group: { type: name, description: Id of the replication group }
  primary: { type: string, description: The node that must still be the primary }
  failoverTarget: { type: string, description: The failover target }
  maxLagMillis: { type: int, description: The maximum replication lag }
  lagMayBeUnknown: { type: bool, description: Accept that the lag is unknown }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: latest, run: db-cache-state, with: { group: "${params.group}", failoverTarget: "${params.failoverTarget}", region: "${params.region}" } }
  - id: same
    assert: steps.latest.primary == params.primary && steps.latest.heir == params.failoverTarget
    message: ${params.group} has failed over already, or has lost ${params.failoverTarget}. Abort this run.
  - id: close
    assert: steps.latest.lagMillis <= params.maxLagMillis
    message: ${params.failoverTarget} is ${steps.latest.lagMillis} ms behind; the limit is ${params.maxLagMillis}.
  - id: known
    assert: steps.latest.lagMillis >= 0 || params.lagMayBeUnknown
    message: The lag of ${params.failoverTarget} is unknown. To accept that, abort and start again with unknown-lag in "despite".
