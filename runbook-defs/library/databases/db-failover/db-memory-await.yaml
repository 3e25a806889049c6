block: db-memory-await
title: Wait while MemoryDB fails over
summary: >-
  Ends the run. MemoryDB has only a test tool to start a failover, which AWS limits and may block in a large event.
  So only a drill uses it, on the first shard.
parameters:
  cluster: { type: name, description: Its name }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: shards
    action: aws.call
    with: { service: memorydb, operation: DescribeClusters, region: "${params.region}",
            params: { clusterName: "${params.cluster}", showShardDetails: true } }
    evidence: The shards before any failover
    keep:
      first: result.clusters[0].shards[0].name
      alone: result.clusters[0].shards.filter(s, size(s.nodes) < 2).map(s, s.name)
      ill: flatten(result.clusters[0].shards.map(s, s.nodes.filter(n, n.status != "available").map(n, n.name)))
  - id: finding                           # run.drill: a person has started the run for practice
    when: run.mode == "diagnose" || !run.drill && size(steps.shards.ill) == 0
    finish:
      outcome: handed-over
      message: >-
        Nodes of ${params.cluster} that are not available: ${listed(steps.shards.ill, "none")}. Shards without a replica:
        ${listed(steps.shards.alone, "none")}. MemoryDB fails over by itself, and a run would only wait for that.
        Look at its events and its slow commands. If a node hangs and is not replaced, call AWS Support.
  - id: practice
    title: Fail the shard ${steps.shards.first} over
    when: run.drill
    gate: Fail the shard ${steps.shards.first} of ${params.cluster} over, for practice? Its connections break.
    lock: database/${params.cluster}
    action: aws.call
    with: { service: memorydb, operation: FailoverShard, region: "${params.region}",
            params: { clusterName: "${params.cluster}", shardName: "${steps.shards.first}" } }
    undo: { none: Failing back is another outage and so a new run. }
  - id: whole
    title: All nodes stay available
    action: aws.call
    with: { service: memorydb, operation: DescribeClusters, region: "${params.region}",
            params: { clusterName: "${params.cluster}", showShardDetails: true } }
    keep: { well: 'result.clusters.exists(c, c.status == "available" && c.shards.all(s, s.nodes.all(n, n.status == "available")))' }
    until: result.well
    every: 30s
    stable: 1m
    within: 30m
  - id: back
    finish: { outcome: done, message: "All nodes of ${params.cluster} are available. Restart clients that have not reconnected." }
