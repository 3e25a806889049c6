block: db-memory-await
title: Wait while MemoryDB fails over
summary: >-
  Ends the run. MemoryDB offers only a test API to start a failover, which AWS limits and may block in a large event. So
  only a drill uses it, on the first shard.
region: ${params.region}
parameters:
  cluster: { type: name, description: Its name }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: shards
    action: aws.call
    with: { service: memorydb, operation: DescribeClusters,
            params: { clusterName: "${params.cluster}", showShardDetails: true } }
    evidence: The shards before any failover
    keep:
      status: result.clusters[0].status
      first: result.clusters[0].shards[?0].name.orValue("")
      alone: result.clusters[0].shards.filter(s, size(s.nodes) < 2).map(s, s.name)
      unhealthy: flatten(result.clusters[0].shards.map(s, s.nodes.filter(n, n.status != "available").map(n, n.name)))
  - id: listed
    assert: steps.shards.first != ""
    message: MemoryDB lists no shard of ${params.cluster}, which is ${steps.shards.status}. Check its events.
  - id: finding                           # run.drill: a responder has started the run for practice
    when: run.mode == "diagnose" || !run.drill && size(steps.shards.unhealthy) == 0
    finish:
      outcome: handed-over
      message: >-
        Nodes of ${params.cluster} that are not available: ${listed(steps.shards.unhealthy, "none")}. Shards without a replica:
        ${listed(steps.shards.alone, "none")}. MemoryDB fails over by itself, and a run would only wait for that. Check
        its events and its slow commands. If a node hangs and is not replaced, call AWS Support.
  - id: practice
    title: Fail the shard ${steps.shards.first} over
    when: run.drill
    gate: Fail the shard ${steps.shards.first} of ${params.cluster} over for the drill? Its connections break.
    lock: database/${params.cluster}
    action: aws.call
    with: { service: memorydb, operation: FailoverShard,
            params: { clusterName: "${params.cluster}", shardName: "${steps.shards.first}" } }
    undo: { none: "Failing back causes another outage, so it is a separate run." }
  - id: whole
    title: All nodes stay available
    action: aws.call
    with: { service: memorydb, operation: DescribeClusters,
            params: { clusterName: "${params.cluster}", showShardDetails: true } }
    keep:
      healthy: result.clusters.exists(c, c.status == "available" && c.shards.all(s, s.nodes.all(n, n.status == "available")))
      states: result.clusters.map(c, c.status)
      down: flatten(flatten(result.clusters.map(c, c.shards)).map(s, s.nodes)).filter(n, n.status != "available").map(n, n.name)
    until: result.healthy
    status: 'the cluster is ${listed(result.states, "-")}; nodes that are not available: ${listed(result.down, "none")}'
    every: 30s
    stable: 1m
    within: 30m
  - id: back
    finish: { outcome: done, message: "All nodes of ${params.cluster} are available. Restart clients that have not reconnected." }
